package org.parasift.cli;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.GeneralCodingRules;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.Basis;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Explanation;
import org.parasift.classify.LanguageIdModel;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.MultiLabelModel;
import org.parasift.classify.Outcome;
import org.parasift.classify.PageMetadata;
import org.parasift.classify.Probabilities;
import org.parasift.classify.Reason;
import org.parasift.classify.RemovedSpan;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Template;
import org.parasift.classify.Topic;
import org.parasift.classify.Verdict;
import org.parasift.classify.WebPage;
import org.parasift.classify.WordEffect;
import org.parasift.classify.internal.file.FileReplacement;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.io.internal.output.Checkpoint;
import org.parasift.io.internal.output.OutputFiles;
import org.parasift.io.internal.output.ReplacementPlan;
import org.parasift.io.internal.output.StagedFiles;
import org.parasift.train.internal.adapt.SiteAdapter;
import org.parasift.train.internal.markup.MarkupTraining;
import org.parasift.train.internal.topic.OwnTopicTraining;

/** The architecture rules that neither Maven nor the compiler enforces. Each field is one rule. */
@AnalyzeClasses(packages = "org.parasift", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("slow")
@ArchTag("ci")
class ArchitectureTest {
    private static final String IO = "org.parasift.io..";
    private static final String[] SHIPPED = {
        "org.parasift.text..", "org.parasift.token..", "org.parasift.features..", "org.parasift.classify.."
    };

    /** The only types of the {@code classify} API that its internal packages may use. */
    private static final Class<?>[] VALUE_TYPES = {
        ArticleInput.class,
        Basis.class,
        CleanedArticle.class,
        Decision.class,
        DecisionPolicy.class,
        Explanation.class,
        LanguageIdModel.class,
        Model.class,
        ModelFormatException.class,
        MultiLabelModel.class,
        Outcome.class,
        PageMetadata.class,
        Probabilities.class,
        Reason.class,
        RemovedSpan.class,
        SiteTemplates.class,
        Template.class,
        Topic.class,
        Verdict.class,
        WebPage.class,
        WordEffect.class
    };

    @ArchTest
    static final ArchRule layersDependDownwardsOnly = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("text")
            .definedBy("org.parasift.text..")
            .layer("token")
            .definedBy("org.parasift.token..")
            .layer("features")
            .definedBy("org.parasift.features..")
            .layer("classify")
            .definedBy("org.parasift.classify..")
            .layer("io")
            .definedBy(IO)
            .layer("train")
            .definedBy("org.parasift.train..")
            .layer("cli")
            .definedBy("org.parasift.cli..")
            .whereLayer("cli")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("train")
            .mayOnlyBeAccessedByLayers("cli")
            .whereLayer("io")
            .mayOnlyBeAccessedByLayers("train", "cli")
            .whereLayer("classify")
            .mayOnlyBeAccessedByLayers("io", "train", "cli")
            .whereLayer("features")
            .mayOnlyBeAccessedByLayers("classify", "train", "cli")
            .whereLayer("token")
            .mayOnlyBeAccessedByLayers("features", "classify", "train", "cli");

    /**
     * The value types of {@code classify} stay next to the classes that call its internal packages.
     */
    @ArchTest
    static final ArchRule packagesHaveNoCycles = slices().matching("org.parasift.(**)")
            .should()
            .beFreeOfCycles()
            .ignoreDependency(resideInAPackage("org.parasift.classify.internal.."), belongToAnyOf(VALUE_TYPES));

    /** The other tests run on the class path, where a missing export goes unnoticed. */
    @ArchTest
    static final ArchRule otherJarsUseOnlyExportedPackages = noClasses()
            .that()
            .resideOutsideOfPackages(SHIPPED)
            .should()
            .dependOnClassesThat(resideInAnyPackage(SHIPPED).and(not(resideInAnyPackage(exportedPackages()))));

    /** Only the package {@code pipeline} runs passes, so their order can be read in one place. */
    @ArchTest
    static final ArchRule noPassRunsAnother = noClasses()
            .that()
            .resideOutsideOfPackage("org.parasift.classify.internal.pipeline")
            .should()
            .callMethodWhere(target(owner(assignableTo(Pass.class))).and(target(nameMatching("run"))));

    @ArchTest
    static final ArchRule inferenceHasNoDependencies = classes()
            .that()
            .resideInAnyPackage(SHIPPED)
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "org.parasift.text..",
                    "org.parasift.token..",
                    "org.parasift.features..",
                    "org.parasift.classify..",
                    "org.jspecify.annotations..");

    @ArchTest
    static final ArchRule inferenceUsesOnlyJavaBase = noClasses()
            .that()
            .resideInAnyPackage(SHIPPED)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("java.sql..", "java.util.logging..", "java.net.http..", "java.awt..", "java.beans..");

    /**
     * {@code Math.exp} and its like may differ by machine in the last digit. {@code ArticleScorer} rounds so that this makes no
     * difference, which its test checks.
     */
    @ArchTest
    static final ArchRule inferenceUsesStrictMath = noClasses()
            .that()
            .resideInAnyPackage(SHIPPED)
            .and(not(simpleName("ArticleScorer")))
            .should()
            .callMethodWhere(target(owner(type(Math.class)))
                    .and(target(nameMatching("exp|expm1|log|log1p|log10|pow|tanh|sinh|cosh|sin|cos|tan|cbrt|hypot"))));

    /** {@code TrainLayersTest} narrows this to the packages that fit models. */
    @ArchTest
    static final ArchRule trainersLiveInTrainOnly = noClasses()
            .that()
            .resideOutsideOfPackage("org.parasift.train..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "org.tribuo..", "com.oracle.labs..", "de.bwaldvogel.liblinear..", "ml.dmlc.xgboost4j..");

    /** Routing and selection exist once, behind {@code Routes}. */
    @ArchTest
    static final ArchRule onlyRoutesTrainFromScratch = noClasses()
            .that()
            .resideOutsideOfPackages("org.parasift.train.internal.route", "org.parasift.train.internal.scratch")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.parasift.train.internal.scratch");

    @ArchTest
    static final ArchRule commandsTrainThroughRoutes = noClasses()
            .that()
            .resideInAPackage("org.parasift.cli..")
            .should()
            .dependOnClassesThat(belongToAnyOf(SiteAdapter.class, OwnTopicTraining.class, MarkupTraining.class));

    /** A command writes through a job, which alone knows the checkpoints and the staged files. */
    @ArchTest
    static final ArchRule commandsResumeThroughJobs = noClasses()
            .that()
            .resideInAPackage("org.parasift.cli.command..")
            .should()
            .dependOnClassesThat(
                    belongToAnyOf(OutputFiles.class, Checkpoint.class, StagedFiles.class, ReplacementPlan.class)
                            .or(resideInAPackage("org.parasift.io.internal.folder")));

    @ArchTest
    static final ArchRule formatLibrariesLiveInIoOnly = noClasses()
            .that()
            .resideOutsideOfPackages(IO)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.commons.csv..", "org.jsoup..", "com.rtfparserkit..");

    /** jwarc also has an HTTP client and servers. */
    @ArchTest
    static final ArchRule jwarcOnlyParses = noClasses()
            .should()
            .dependOnClassesThat(resideInAPackage("org.netpreserve..")
                    .and(not(nameMatching(".*\\.(WarcParser|HttpParser|MessageHeaders|MessageVersion)"))));

    @ArchTest
    static final ArchRule picocliLivesInCliOnly = noClasses()
            .that()
            .resideOutsideOfPackage("org.parasift.cli..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("picocli..");

    @ArchTest
    static final ArchRule tokenizingUsesNeitherRegexNorStreams = noClasses()
            .that()
            .resideInAPackage("org.parasift.token..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("java.util.regex..", "java.util.stream..");

    @ArchTest
    static final ArchRule onlyTheProgramPrints = noClasses()
            .that()
            .resideOutsideOfPackage("org.parasift.cli..")
            .should(GeneralCodingRules.ACCESS_STANDARD_STREAMS);

    /** Any other rename could lose a file's permissions. */
    @ArchTest
    static final ArchRule filesAreReplacedInOnePlace = noClasses()
            .that()
            .doNotBelongToAnyOf(FileReplacement.class)
            .should()
            .callMethodWhere(target(owner(type(Files.class))).and(target(nameMatching("move"))));

    @ArchTest
    static final ArchRule onlyMainExits = noClasses()
            .that()
            .areNotAssignableTo(Main.class)
            .should()
            .callMethod(System.class, "exit", int.class)
            .orShould()
            .callMethod(Runtime.class, "halt", int.class);

    @ArchTest
    static final ArchRule nothingIsReadByJavaSerialization = noClasses()
            .should()
            .dependOnClassesThat(
                    describe("ObjectInputStream", type -> type.isAssignableTo(java.io.ObjectInputStream.class)));

    @ArchTest
    static final ArchRule reflectionDoesNotBypassAccessChecks = noClasses()
            .should()
            .accessTargetWhere(
                    JavaAccess.Predicates.target(nameMatching("setAccessible|trySetAccessible|privateLookupIn")));

    /** Lists the unqualified exports of the named modules. */
    private static String[] exportedPackages() {
        return Stream.of("core", "features", "classify")
                .flatMap(module -> ModuleFinder.of(Run.PROJECT.resolve(module + "/target/classes")).findAll().stream())
                .flatMap(module -> module.descriptor().exports().stream())
                .filter(export -> !export.isQualified())
                .map(ModuleDescriptor.Exports::source)
                .toArray(String[]::new);
    }
}
