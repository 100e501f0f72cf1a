package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.common.Console;
import org.parasift.train.Training;

/** {@code train} prints one screen, and leaves the other tables to the report and the metrics. */
class TrainScreenTest {
    private static final Path EXAMPLES = Run.PROJECT.resolve("docs/examples");
    private static final Path SECTIONS = EXAMPLES.resolve("sections.csv");
    private static final String SCORES = "(?: +[01]\\.\\d{3}){3}";

    @TempDir
    Path root;

    @Test
    void screenHasTheDataTheScoresTheWordsTheGainAndTheNextStep() {
        String screen = screen(SECTIONS);

        assertThat(screen)
                .startsWith("data      ")
                .containsSubsequence(
                        "30 texts",
                        "labels business, science, sport",
                        "strongest words\n",
                        "\naccuracy ",
                        "\ngain      macro F1 +",
                        "\nwarning   30 texts are too few",
                        "\nnext      add --predictions")
                .containsPattern("\nsport" + SCORES + " +10  .*goalkeeper")
                .endsWith("use it    parasift predict FILE -m " + model() + "\n")
                .doesNotContain("actual \\ predicted", "Held-out paragraphs");
        assertThat(Run.on(new Console.Terminal(true, false), root, "", "train", SECTIONS, "-o", model())
                        .out())
                .isEqualTo(screen);
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void examplesFromTheSeedsAreHeldOutPredictionsWithReasons() throws IOException {
        Path predictions = root.resolve("held-out.jsonl");
        String screen = Run.in(Run.PROJECT, "", "train", "-o", model(), "--predictions", predictions)
                .succeeded()
                .out();
        List<JsonNode> rows = new ArrayList<>();
        for (String line : Files.readAllLines(predictions)) {
            rows.add(new ObjectMapper().readTree(line));
        }

        assertFits(screen);
        assertThat(screen).contains("why: geopolitics (", "gain      none: built-in scores the same");
        Matcher example =
                Pattern.compile("\n(on-topic|spam) +\\S+ +(.*?)…?\n +why: \\w").matcher(screen);
        List<String> labels = new ArrayList<>();
        while (example.find()) {
            labels.add(example.group(1));
            assertThat(rows)
                    .filteredOn(row -> row.get("text").asText().startsWith(example.group(2)))
                    .extracting(row -> row.get("parasift_label").asText())
                    .contains(example.group(1));
        }
        assertThat(labels).contains("on-topic", "spam");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twoHundredLabelsWithLongNamesFit(boolean multiLabel) throws IOException {
        StringBuilder rows = new StringBuilder("label,text\n");
        for (int i = 0; i < 1000; i++) {
            rows.append("部門 with a very long name and the number %1$d,about topic%1$d and item%2$d\n"
                    .formatted(i % 200, i));
        }
        Path table = Files.writeString(root.resolve("many.csv"), rows);

        String screen = multiLabel ? screen(table, "--recipe=words", "--multi-label") : screen(table, "--recipe=words");

        assertThat(screen).contains("200 labels", " other labels ", "number 0 ", "\ngain  ");
        assertThat(metrics().get("perLabel")).hasSize(200);
    }

    @Test
    void comparedSettingsAreInTheReportAndTheMetrics() throws IOException {
        Path report = root.resolve("report.html");

        String screen =
                screen(SECTIONS, "--trainer=liblinear(cost=0.1|0.3|1|3)", "--report", report, "--no-learning-curve");

        assertThat(screen).contains("\nchosen    among 4: liblinear(");
        assertThat(metrics().get("choice")).hasSize(4);
        assertThat(report).content().contains("cost=0.1", "cost=3.0", "(chosen)");
    }

    @Test
    void severalLabelsPerTextHaveWordsAndABaseline() throws IOException {
        String screen = screen(EXAMPLES.resolve("tags.csv"), "--multi-label", "--threshold", "economy=0.3");

        assertThat(screen)
                .containsPattern("\nfarming" + SCORES + " +15  .*harvest")
                .contains("\ngain      micro F1 +", "the label economy applies from a probability of 0.300");
        // All three labels for all 28 texts: 43 of 84 are right, and none is missed.
        assertThat(metrics().at("/baselines/3 most frequent labels/microF1").asDouble())
                .isEqualTo(2.0 * 43 / (84 + 43));
        assertThat(metrics().get("choice")).isNotEmpty();
    }

    @Test
    void featureColumnsAreNamedAndRankedWithTheWords() throws IOException {
        String rows = Files.readString(SECTIONS).replaceAll("(?m)^(\\w)(\\w+),", "$1$2,$2,");
        Path table = Files.writeString(root.resolve("desks.csv"), rows.replaceFirst(".*", "label,desk,text"));

        assertThat(screen(table, "--feature-column=desk"))
                .contains("\ncolumns   desk (categories)\n")
                .containsPattern("\nsport .*desk=port");
    }

    @Test
    void recipeMayBeGivenOnTheCommandLine() {
        assertThat(screen(SECTIONS, "--recipe=words orders=1,2; stop list=english"))
                .contains("\nrecipe    words orders=1,2; stop list=english\n")
                .doesNotContainPattern("\nsport .*\\bthe\\b");
    }

    @Test
    void tribuoModelIsNotOfferedToACommand() {
        Path config = Run.PROJECT.resolve("train/configs/sgd.xml");
        String screen = Run.in(root, "", "train", SECTIONS, "--trainer-config", config, "-o", root.resolve("m.tribuo"))
                .succeeded()
                .out();

        assertFits(screen);
        assertThat(screen)
                .contains("strongest words", "\ngain  ", "m.tribuo with Tribuo's Model.deserializeFromFile")
                .doesNotContain("parasift predict");
    }

    @Test
    @Tag("slow")
    void topicCorrectionHasScoresAndWordsByLabel() {
        assertThat(screen(EXAMPLES.resolve("relevance.csv"), "-m", "built-in"))
                .containsPattern("\noff-topic +2 +\\d +\\d  \\w+, ")
                .contains(" on held-out articles, compared with 2 for built-in\n");
    }

    @Test
    @Tag("slow")
    void articlesThatTrainedTheStartingModelGiveNoScore() {
        Path first = root.resolve("first.psm");
        Run.in(root, "", "train", Run.SEEDS, "-o", first).succeeded();

        assertThat(screen(Run.SEEDS, "-m", first))
                .contains("all articles trained the first.psm model")
                .doesNotContain("gain  ", "precision");
    }

    @Test
    void modelOnStandardOutputMovesTheScreenToTheMessages() {
        assertThat(Run.in(root, "", "train", SECTIONS, "--recipe=words", "-o", "-")
                        .err())
                .contains("strongest words", "wrote     standard output")
                .doesNotContain("use it");
    }

    @Test
    void ownLabelsAreNeverDescribedInTheWordsOfCleaning() throws IOException {
        Path table = Files.writeString(
                root.resolve("two.csv"), Files.readString(SECTIONS).replaceAll("(?m)^science.*\n", ""));
        Path report = root.resolve("report.html");
        String words = "(?i)\\b(spam|keep|news|story|cleaning)\\b";

        assertThat(screen(table, "--report", report)).doesNotContainPattern(words);
        assertThat(Files.readString(report).replaceAll("(?s)<style.*</style>", ""))
                .doesNotContainPattern(words);
        assertThat(Training.of(table).run().toString()).doesNotContainPattern(words);
    }

    @Test
    void controlCharactersOfALabelDoNotReachTheTerminal() throws IOException {
        Path table = Files.writeString(
                root.resolve("odd.csv"), Files.readString(SECTIONS).replace("\nsport,", "\nsp\u001b[2Jort,"));

        assertThat(screen(table, "--recipe=words")).contains("sp\\u001b[2Jort").doesNotContain("\u001b");
    }

    private String screen(Object... arguments) {
        List<Object> words = new ArrayList<>(List.of("train", "-o", model()));
        words.addAll(List.of(arguments));
        String screen = Run.in(root, "", words.toArray()).succeeded().out();
        assertFits(screen);
        return screen;
    }

    private void assertFits(String screen) {
        assertThat(screen.lines())
                .hasSizeLessThanOrEqualTo(30)
                .filteredOn(line -> !line.contains(root.toString()))
                .allSatisfy(
                        line -> assertThat(TerminalText.width(line)).as(line).isLessThanOrEqualTo(100));
    }

    private Path model() {
        return root.resolve("m.psm");
    }

    private JsonNode metrics() throws IOException {
        return new ObjectMapper().readTree(root.resolve("m.metrics.json").toFile());
    }
}
