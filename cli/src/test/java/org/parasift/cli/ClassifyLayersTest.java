package org.parasift.cli;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.DuplicateFinder;
import org.parasift.classify.ModelFile;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.TemplateLearner;
import org.parasift.classify.internal.model.Engine;
import org.parasift.classify.internal.model.NewsEngine;

/** Holds the layers of {@code classify}, which {@code docs/internals/architecture.md} describes. */
@AnalyzeClasses(packages = "org.parasift.classify", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("slow")
@ArchTag("ci")
class ClassifyLayersTest {
    private static final String INTERNAL = "org.parasift.classify.internal.";

    /** From the top down. */
    private static final List<String> LAYERS = List.of(
            "cleaning..",
            "classifier..",
            "model",
            "legacy..",
            "pipeline",
            "parts..",
            "unit",
            "score",
            "format..",
            "math..",
            "text..",
            "file..");

    @ArchTest
    static final ArchRule everyInternalClassIsInALayer = classes()
            .that()
            .resideInAPackage(INTERNAL + ".")
            .and()
            .doNotHaveSimpleName("package-info")
            .should()
            .resideInAnyPackage(qualified(LAYERS));

    @ArchTest
    static final ArchRule layersDependDownwardsOnly = downwardsOnly(LAYERS);

    /** They name their subclasses only in the {@code permits} clause, which is no dependency here. */
    @ArchTest
    static final ArchRule abstractEnginesDoNotUseTheirSubclasses =
            CompositeArchRule.of(Stream.of(Engine.class, NewsEngine.class)
                    .map(engine -> noClasses()
                            .that()
                            .belongToAnyOf(engine)
                            .should()
                            .dependOnClassesThat(assignableTo(engine).and(not(equivalentTo(engine)))))
                    .toList());

    /** The layers share the value types of the API, such as {@code Verdict}, but never call back into its entry points. */
    @ArchTest
    static final ArchRule noLayerUsesAnEntryPoint = noClasses()
            .that()
            .resideInAPackage(INTERNAL + ".")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(
                    ArticleCleaner.class,
                    ParagraphClassifier.class,
                    MultiLabelClassifier.class,
                    ModelFile.class,
                    TemplateLearner.class,
                    DuplicateFinder.class);

    @ArchTest
    static final ArchRule mathKnowsNeitherTextNorFiles = noClasses()
            .that()
            .resideInAPackage(INTERNAL + "math..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(qualified(List.of("text..", "file..")));

    /** Forbids each package to use those before it. */
    private static ArchRule downwardsOnly(List<String> packages) {
        return CompositeArchRule.of(IntStream.range(1, packages.size())
                .mapToObj(i -> noClasses()
                        .that()
                        .resideInAPackage(INTERNAL + packages.get(i))
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(qualified(packages.subList(0, i))))
                .toList());
    }

    private static String[] qualified(List<String> packages) {
        return packages.stream().map(name -> INTERNAL + name).toArray(String[]::new);
    }
}
