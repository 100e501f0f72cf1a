package org.parasift.cli;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import org.parasift.train.news.NewsPreset;
import org.parasift.train.news.internal.builtin.Stage;

/** Training on a user's articles can be read and changed without the code that only the built-in model needs. */
@AnalyzeClasses(packages = "org.parasift.train", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("slow")
@ArchTag("ci")
class NewsPresetArchitectureTest {
    @ArchTest
    static final ArchRule newsPresetDoesNotDependOnBuiltInEvenIndirectly = noClasses()
            .that()
            .belongToAnyOf(NewsPreset.class)
            .should()
            .transitivelyDependOnClassesThat(resideInAPackage(Stage.class.getPackageName()));
}
