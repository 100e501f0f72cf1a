package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.cli.command.ExitCode;
import org.parasift.text.Article;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.BuiltInTraining;

/** Tests {@code train --shipped} with a tiny network on synthetic data. */
@Tag("slow")
class NetworkTrainingTest {
    @TempDir
    static Path root;

    private static Run first;

    @BeforeAll
    static void trainOnce() throws IOException {
        BuiltInTrainingFiles.data(root.resolve("data"));
        BuiltInTrainingFiles.labels(root.resolve("train/labels"));
        first = train("first.psm", "", "cache");
    }

    private static Run train(String model, String setting, String cache) throws IOException {
        Path settings =
                Files.writeString(root.resolve("small.properties"), BuiltInTrainingFiles.SMALL_NETWORK + setting);
        Run run = Run.in(
                root,
                "",
                "train",
                "--shipped",
                root.resolve("data"),
                "--settings",
                settings,
                "--cache",
                root.resolve(cache),
                "-o",
                root.resolve(model));
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }

    private static void assertCleans(Model model) {
        List<Verdict> verdicts =
                ParagraphClassifier.of(model).classify(Article.of("new", BuiltInTrainingFiles.unseenArticle()));
        assertThat(verdicts.subList(0, 9)).map(Verdict::label).containsOnly("on-topic");
        assertThat(verdicts.subList(9, 11)).map(Verdict::label).containsOnly("spam");
    }

    @Test
    @Tag("ci")
    void theNetworkLearnsToClean() throws IOException {
        assertThat(first.err())
                .contains("network: computed", "held-out sites, english articles: spam F1")
                .doesNotContain("first stage", "concern only the trees");
        Model model = ModelFile.read(root.resolve("first.psm"));
        assertThat(model.trees()).isEmpty();
        assertThat(model.judgesSubject()).isTrue();
        assertCleans(model);
    }

    @Test
    void anotherRunGivesTheSameBytes() throws IOException {
        assertThat(train("second.psm", "", "empty-cache").err()).contains("network: computed");
        assertThat(root.resolve("second.psm")).hasSameBinaryContentAs(root.resolve("first.psm"));
    }

    @Test
    @Tag("ci")
    void aSettingOfTheTreesGetsAWarningAndRepeatsNothing() throws IOException {
        assertThat(train("other.psm", "segments.joins.rounds = 3", "cache").err())
                .contains("concern only the trees, which network.epochs = 0 trains: segments.joins.rounds")
                .doesNotContain("computed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"network.depth = 5", "network.embedding-size = 24", "network.state-size = 514"})
    void aSizeThatNoModelCanHaveIsRefusedAtOnce(String setting) throws IOException {
        Path settings = Files.writeString(root.resolve("bad.properties"), setting);
        Run run = Run.in(root, "", "train", "--shipped", root.resolve("data"), "--settings", settings);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains("bad.properties:1: network.").hasLineCount(1);
    }

    @Test
    void eachSiteHasAModelThatHasNotSeenIt() throws IOException {
        Path settings = Files.writeString(root.resolve("folds.properties"), BuiltInTrainingFiles.SMALL_NETWORK);
        Function<String, Model> models = BuiltInTraining.heldOutModels(
                root.resolve("data"),
                root.resolve("train/labels"),
                Settings.read(settings),
                Optional.of(root.resolve("cache")),
                line -> {});
        List<Model> distinct = List.of("a.org", "b.org", "c.org", "d.org", "e.org", "f.org").stream()
                .map(models)
                .distinct()
                .toList();
        assertThat(distinct).hasSize(2).allSatisfy(NetworkTrainingTest::assertCleans);
    }
}
