package org.parasift.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.stream.Stream;

/** Holds the order of the packages of {@code train}: each uses only earlier ones, so there is no cycle either. */
@AnalyzeClasses(packages = TrainLayersTest.TRAIN, importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("slow")
@ArchTag("ci")
class TrainLayersTest {
    static final String TRAIN = "org.parasift.train";

    private static final List<String> BOTTOM_TO_TOP = packages(
            // Labelled data.
            ".internal.wording .internal.text .corpus .internal.data",
            // Evaluation.
            ".internal.metrics .internal.doubt .eval .internal.eval",
            // Fitting one model.
            ".internal.solver .internal.tribuo .fit .tribuo .internal.fit .internal.settings",
            // A training run.
            ".internal.tuning .internal.finetune .internal.calibration .internal.options .internal.result",
            ".internal.scratch .internal.adapt .internal.topic .internal.markup .internal.route .internal.summary",
            // Thresholds for a precision or recall.
            ".internal.threshold",
            // The entry points.
            "",
            // The work of single commands, which the entry point must not use.
            ".internal.predict .internal.scoring .internal.html .internal.report .internal.labelling");

    /** The entry point only passes a user's trainer in, and its model out. */
    @ArchTest
    static final ArchRule onlyTheFittingLayersUseLearningLibraries = noClasses()
            .that()
            .resideOutsideOfPackages(
                    packages(".internal.solver .internal.tribuo .fit .tribuo .internal.fit .internal.finetune", "")
                            .toArray(String[]::new))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "org.tribuo..", "com.oracle.labs..", "de.bwaldvogel.liblinear..", "ml.dmlc.xgboost4j..");

    @ArchTest
    static void everyPackageHasALayer(JavaClasses classes) {
        assertThat(classes.stream().map(JavaClass::getPackageName).distinct())
                .containsExactlyInAnyOrderElementsOf(BOTTOM_TO_TOP);
    }

    @ArchTest
    static void noDependencyPointsUpwards(JavaClasses classes) {
        assertThat(classes.stream()
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .filter(use -> layer(use.getTargetClass()) > layer(use.getOriginClass()))
                        .map(Dependency::getDescription))
                .isEmpty();
    }

    /** Returns -1 for a class of another module. */
    private static int layer(JavaClass type) {
        return BOTTOM_TO_TOP.indexOf(type.getPackageName());
    }

    private static List<String> packages(String... suffixes) {
        return Stream.of(suffixes)
                .flatMap(line -> Stream.of(line.split(" ")))
                .map(suffix -> TRAIN + suffix)
                .toList();
    }
}
