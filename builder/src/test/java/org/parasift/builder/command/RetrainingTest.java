package org.parasift.builder.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.builder.testing.XGBoostAssumption.assumeXGBoost;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.builder.settings.BuiltInSettings;
import org.parasift.builder.testing.BuiltInTrainingFiles;
import org.parasift.builder.testing.Run;
import org.parasift.builder.training.BuiltInTraining;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.model.ModelDescription;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.TreeStages;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.cli.common.ExitCode;
import org.parasift.text.Article;

/** Tests {@code train --shipped} with its settings and cache, on tiny synthetic data. All tests share one warm cache. */
@Tag("slow")
class RetrainingTest {
    @TempDir
    static Path shared;

    @TempDir
    Path folder;

    private static Run first;

    @BeforeAll
    static void trainOnce() throws IOException {
        writeFiles(shared);
        first = train(shared, shared.resolve("first.psm"), "", "--cache", cache());
        assertThat(first.code()).as(first.err()).isZero();
    }

    private static void writeFiles(Path root) throws IOException {
        BuiltInTrainingFiles.data(root.resolve("data"));
        BuiltInTrainingFiles.labels(root.resolve("builder/labels"));
    }

    private static Path cache() {
        return shared.resolve("cache");
    }

    /** Trains on the files of a project folder, with the small settings and one more line. */
    private static Run train(Path root, Path model, String setting, Object... options) throws IOException {
        Path settings = model.resolveSibling("experiment.properties");
        Files.writeString(settings, setting + "\n" + BuiltInTrainingFiles.SMALL_NETWORK);
        List<Object> arguments = new ArrayList<>(List.of("train", "--shipped", root.resolve("data"), "-o", model));
        arguments.addAll(List.of("--settings", settings));
        arguments.addAll(List.of(options));
        return Run.builder(root, arguments.toArray());
    }

    private Path output() {
        return folder.resolve("new.psm");
    }

    /** Returns the stages that a successful run has computed, in order. */
    private static String computed(Run run) {
        assertThat(run.code()).as(run.err()).isZero();
        Stream<String> lines = run.err().lines().filter(line -> line.contains(": computed in "));
        return String.join(", ", lines.map(line -> line.replaceFirst(":.*", "")).toList());
    }

    @Test
    @Tag("ci")
    void allStagesTogetherGiveAWorkingModel() throws IOException {
        assertThat(computed(first))
                .isEqualTo("topic model, language identifier, network, unrelated paragraphs, off topic paragraphs");
        assertThat(first.err())
                .contains("held-out sites, english articles: spam F1")
                .doesNotContain("these settings");
        ModelImpl model = ModelImpl.of(ModelFile.read(shared.resolve("first.psm")));
        assertThat(ModelDescription.trees(model.engine()).map(TreeStages::first))
                .isEmpty();
        assertThat(model.judgesSubject()).isTrue();
        assertThat(NetworkModel.find(model)
                        .filter(NetworkModel::removesUnrelated)
                        .isPresent())
                .isTrue();
        assertThat(NetworkModel.of(model).parts().hasOffTopic()).isTrue();
        assertCleans(model);
    }

    private static void assertCleans(Model model) {
        List<Verdict> verdicts =
                ParagraphClassifier.of(model).classify(Article.of("new", BuiltInTrainingFiles.unseenArticle()));
        assertThat(verdicts.subList(0, 9)).map(Verdict::label).containsOnly("on-topic");
        assertThat(verdicts.subList(9, 11)).map(Verdict::label).containsOnly("spam");
    }

    @Test
    @Tag("ci")
    void theSegmenterIsRetrainedOnRequest() throws IOException {
        assumeXGBoost();
        String setting = "segments.retrain = true\nfolds = 2\nsegments.joins.rounds = 5";
        assertRepeats(setting, "segments, network, unrelated paragraphs, off topic paragraphs");
        assertCleans(ModelFile.read(output()));
        assertThat(computed(train(shared, output(), setting, "--cache", cache())))
                .isEmpty();
    }

    @Test
    @Tag("ci")
    void settingsWithoutEffectGetAWarningAndRepeatNothing() throws IOException {
        String setting = "segments.joins.rounds = 3";
        Run run = train(shared, output(), setting, "--cache", cache());
        assertThat(computed(run)).isEmpty();
        assertThat(run.err()).contains("only with segments.retrain = true: segments.joins.rounds");
    }

    @Test
    void inspectShowsTheEffectiveSettings() {
        assertThat(Run.program(shared, "inspect", shared.resolve("first.psm")).out())
                .contains("  settings.network.folds = 2\n")
                .doesNotContain("settings.markup.");
    }

    @Test
    @Tag("ci")
    void anUnchangedRunComputesNothingAndGivesTheSameBytes() throws IOException {
        assertThat(computed(train(shared, output(), "", "--cache", cache()))).isEmpty();
        assertThat(output()).hasSameBinaryContentAs(shared.resolve("first.psm"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topic.words.cost = 2                 | topic model, unrelated paragraphs, off topic paragraphs
            language-id.characters.cost = 2      | language identifier, network, unrelated paragraphs, off topic paragraphs
            calibration.review-threshold = 0.1   | network, unrelated paragraphs, off topic paragraphs
            unrelated.content.cost = 7           | unrelated paragraphs, off topic paragraphs
            off-topic.everyday.cost = 7          | off topic paragraphs
            """)
    void aSettingRepeatsOnlyTheStagesThatDependOnIt(String setting, String stages) throws IOException {
        assertRepeats(setting, stages);
    }

    /** Checks which stages a setting repeats, and that it changes more of the model than the manifest. */
    private void assertRepeats(String setting, String stages) throws IOException {
        assertThat(computed(train(shared, output(), setting, "--cache", cache())))
                .isEqualTo(stages);
        Path original = shared.resolve("first.psm");
        Path changed = folder.resolve("same-manifest.psm");
        ModelFile.write(
                ModelFile.read(output()).withManifest(ModelFile.read(original).manifest()), changed);
        assertThat(Files.mismatch(changed, original))
                .as("the parameters differ")
                .isNotNegative();
    }

    @Test
    void aPartlyCachedRunEqualsAnUncachedOne() throws IOException {
        String setting = "network.lambda = 0.1";
        Path uncached = folder.resolve("uncached.psm");
        assertThat(computed(train(shared, output(), setting, "--cache", cache())))
                .isEqualTo("network, unrelated paragraphs, off topic paragraphs");
        assertThat(computed(train(shared, uncached, setting))).isEqualTo(computed(first));
        assertThat(output()).hasSameBinaryContentAs(uncached);
    }

    @Test
    void theSeedOptionOverridesTheFileAndRepeatsEverything() throws IOException {
        assertThat(computed(train(shared, output(), "seed = 2", "--seed", 3, "--cache", cache())))
                .isEqualTo(computed(first));
        assertThat(ModelFile.read(output()).manifest()).containsEntry("settings.seed", "3");
    }

    @Test
    void dataWithoutAdvertisementsIsRefusedWithTheCause() throws IOException {
        writeFiles(folder);
        for (String name : List.of("unrelated-articles.jsonl", "unrelated-paragraphs.jsonl")) {
            Path file = folder.resolve("builder/labels/synthetic").resolve(name);
            Files.writeString(file, Files.readString(file).replaceAll("\"(advert|comment-spam)\"", "\"gadget\""));
        }
        Run run = train(folder, output(), "");
        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains("too few training texts for 'advertisement'");
        assertThat(output()).doesNotExist();
    }

    @Test
    void anAddedLabelFileRepeatsEverything() throws IOException {
        writeFiles(folder);
        Files.writeString(
                folder.resolve("builder/labels/mine.csv"),
                "article,paragraph,label,kind,sure\nraw1,9,spam,promo,yes\n");
        Run run = train(folder, output(), "", "--cache", cache());
        assertThat(computed(run)).isEqualTo(computed(first));
        assertThat(run.err()).contains("warning: training on " + folder.resolve("builder/labels/mine.csv"));
    }

    @Test
    void theFoldModelsPropertyNamesTheCache() throws IOException {
        System.setProperty("parasift.foldModels", cache().toString());
        try {
            assertThat(computed(train(shared, output(), ""))).isEmpty();
        } finally {
            System.clearProperty("parasift.foldModels");
        }
    }

    @Test
    void aChangedFileIsAWarningAndMissingFilesAreOneError() throws IOException {
        assertThat(first.err()).contains("warning: " + shared.resolve("data/headlines.csv") + " has changed");
        writeFiles(folder);
        Files.delete(folder.resolve("data/topics/multi-pool.jsonl.xz"));
        Files.delete(folder.resolve("builder/labels/synthetic/about.txt"));
        Run run = train(folder, output(), "");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err())
                .contains("topics/multi-pool.jsonl.xz", "synthetic/about.txt")
                .doesNotContain("computed");
    }

    @Test
    void aBadSettingIsReportedBeforeAnythingIsRead() throws IOException {
        Run run = train(folder, output(), "topic.drop-threshold = 2");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err())
                .contains("experiment.properties:1: topic.drop-threshold = '2'")
                .hasLineCount(1);
    }

    @Test
    void theDefaultFileCanBePrinted() {
        assertThat(Run.builder(folder, "train", "--print-settings").out())
                .startsWith("# Training settings")
                .isEqualTo(BuiltInSettings.defaultFile());
    }

    @ParameterizedTest
    @CsvSource({
        "--cache cache, --shipped=DIR",
        "--settings my.properties, --shipped=DIR",
        "--print-settings -o my.properties, --print-settings"
    })
    void optionsThatWouldBeIgnoredAreUsageErrors(String options, String named) {
        Run run = Run.builder(folder, (Object[]) ("train " + options).split(" ", -1));
        assertThat(run.code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(run.err()).contains(named);
    }

    @Test
    void trainMarkupUsesAndRecordsItsSettings() throws IOException {
        assumeXGBoost();
        Path settings = Files.writeString(folder.resolve("markup.properties"), "markup.second.rounds = 3\nseed = 5\n");
        Path pages = shared.resolve("data/html/html-dev.jsonl.xz");
        Run run = Run.builder(folder, "train-markup", pages, "--settings", settings, "-o", output());
        assertThat(run.code()).as(run.err()).isZero();
        try (InputStream in = Files.newInputStream(output())) {
            Map<String, String> manifest = MarkupModel.read(in).manifest();
            assertThat(manifest)
                    .containsEntry("settings.markup.second.rounds", "3")
                    .containsEntry("seed", "5");
            assertThat(manifest.get("second stage")).contains("rounds=3,");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"network.depth = 5", "network.embedding-size = 24", "network.state-size = 514"})
    void aSizeThatNoModelCanHaveIsRefusedAtOnce(String setting) throws IOException {
        Path settings = Files.writeString(shared.resolve("bad.properties"), setting);
        Run run = Run.builder(shared, "train", "--shipped", shared.resolve("data"), "--settings", settings);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains("bad.properties:1: network.").hasLineCount(1);
    }

    @Test
    void eachSiteHasAModelThatHasNotSeenIt() throws IOException {
        Path settings = Files.writeString(shared.resolve("folds.properties"), BuiltInTrainingFiles.SMALL_NETWORK);
        Function<String, Model> models = BuiltInTraining.heldOutModels(
                shared.resolve("data"),
                shared.resolve("builder/labels"),
                BuiltInSettings.read(settings),
                Optional.of(shared.resolve("cache")),
                line -> {});
        List<Model> distinct = List.of("a.org", "b.org", "c.org", "d.org", "e.org", "f.org").stream()
                .map(models)
                .distinct()
                .toList();
        assertThat(distinct).hasSize(2).allSatisfy(RetrainingTest::assertCleans);
    }
}
