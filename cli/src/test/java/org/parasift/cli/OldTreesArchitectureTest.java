package org.parasift.cli;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.model.NetworkEngine;

/** Keeps the code for old tree models apart, so that nobody has to read it to understand the rest. */
@Tag("slow")
@Tag("ci")
class OldTreesArchitectureTest {
    private static final String OLD_TREES = "org.parasift.classify.internal.legacy..";

    @Test
    void onlyTheirEnginesAndTheFileReaderNameOldTrees() {
        JavaClasses classes = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("org.parasift");
        noClasses()
                .that()
                .resideOutsideOfPackage(OLD_TREES)
                .and()
                .doNotBelongToAnyOf(ModelSections.class, NetworkEngine.class)
                .and()
                .haveNameNotMatching(".*\\.(Label|News)TreeEngine(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(OLD_TREES)
                .check(classes);
        // A stored network can have trees for other languages.
        noClasses()
                .that()
                .belongToAnyOf(NetworkEngine.class)
                .should()
                .dependOnClassesThat(resideInAPackage(OLD_TREES).and(not(simpleName("ScoringPass"))))
                .check(classes);
    }
}
