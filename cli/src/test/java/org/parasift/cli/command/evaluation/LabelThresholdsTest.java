package org.parasift.cli.command.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ModelFile;
import org.parasift.cli.Run;

/** Sets and tunes the thresholds of models with two labels, three labels, and several labels per text. */
class LabelThresholdsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    static Path root;

    @BeforeAll
    static void train() throws IOException {
        train("two", List.of("red", "blue", "blue", "blue"));
        train("three", List.of("red", "blue", "blue", "green"));
        train("several", List.of("red", "blue", "red;green", "green"), "--multi-label");
        train("mail", List.of("spam", "ham"));
    }

    @Test
    void removalsAreNamedByTheModelsOwnLabels() {
        for (String name : List.of("two", "three")) {
            assertThat(use("tune", name, "--drop-label", "red", "--min-precision", "0.6")
                            .out())
                    .contains("red precision of at least")
                    .doesNotContain("spam", "on-topic");
            assertThat(use("evaluate", name, "--drop-label", "red").out())
                    .contains("\ndropped r")
                    .doesNotContain("spam", "on-topic");
        }
    }

    @Test
    void theLastThresholdOfALabelAppliesInAnySpelling() {
        Object[] options = {"--threshold", "red=0.8", "--threshold", "Red=0.2", "-o", file("last.psm")};
        assertThat(run(options, "tune", "-m", file("three.psm")).out()).contains("threshold 0.2 for red");
    }

    @Test
    void aSecondTargetIsRefused() {
        assertThat(use("tune", "three", "--min-recall", "red=0.8", "--min-recall", "blue=0.8")
                        .err())
                .contains("name one target per run");
    }

    @Test
    void storingAThresholdInACleanerShowsWhatIsRemoved() {
        Object[] options = {"--drop-label", "red", "--threshold", "blue=0.9", "-o", file("cleaner.psm")};
        assertThat(run(options, "tune", "-m", file("two.psm")).out()).containsPattern("cleaning  .*drop from 0\\.1");
    }

    private static void train(String name, List<String> cells, Object... options) throws IOException {
        table(name + "-train.csv", cells, 1);
        table(name + ".csv", cells, 2);
        run(options, "train", file(name + "-train.csv"), "-o", file(name + ".psm"))
                .succeeded();
    }

    /** Writes texts of which every third word comes from a label of the row, so that the labels overlap. */
    private static void table(String name, List<String> cells, long seed) throws IOException {
        Random random = new Random(seed);
        StringBuilder table = new StringBuilder("label,text\n");
        for (int row = 0; row < 600; row++) {
            String cell = cells.get(row % cells.size());
            table.append(cell).append(',');
            for (int word = 0; word < 8; word++) {
                String source = random.nextInt(3) == 0 ? cell : cells.get(random.nextInt(cells.size()));
                List<String> labels = List.of(source.split(";", -1));
                table.append(labels.get(random.nextInt(labels.size())).substring(1) + random.nextInt(6) + " ");
            }
            table.append('\n');
        }
        Files.writeString(file(name), table);
    }

    private static Path file(String name) {
        return root.resolve(name);
    }

    private static Run run(Object[] options, Object... words) {
        return Run.in(
                root, "", Stream.concat(Stream.of(words), Stream.of(options)).toArray());
    }

    private static Run use(String command, String name, Object... options) {
        return run(options, command, file(name + ".csv"), "-m", file(name + ".psm"));
    }

    private static List<String> predicted(String data, Path model, Object... options) {
        return run(options, "predict", file(data + ".csv"), "-m", model, "--to=labels")
                .succeeded()
                .out()
                .lines()
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "two, precision, 0.7", "two, recall, 0.9", "three, precision, 0.7",
        "three, recall, 0.9", "several, precision, 0.8", "several, recall, 0.95"
    })
    void predictReachesTheTargetOfTheTunedModel(String name, String metric, double target) throws IOException {
        Path tuned = file(name + "-" + metric + ".psm");
        JsonNode result = JSON.readTree(use("tune", name, "--min-" + metric, "Red=" + target, "-o", tuned, "--json=-")
                .succeeded()
                .out());
        List<String> actual = Files.readAllLines(file(name + ".csv")).subList(1, 601);
        List<String> labels = predicted(name, tuned);
        long right = IntStream.range(0, labels.size())
                .filter(row ->
                        labels.get(row).contains("red") && actual.get(row).startsWith("red"))
                .count();
        long wrong = labels.stream().filter(cell -> cell.contains("red")).count() - right;

        assertThat(result.path("supported").asBoolean()).isTrue();
        assertThat(result.path(metric).asDouble()).isBetween(target, Math.min(0.995, target + 0.2));
        assertThat(right).isEqualTo(result.path("truePositives").asLong());
        assertThat(wrong).isEqualTo(result.path("falsePositives").asLong());
        assertThat(predicted(name, file(name + ".psm"), "--threshold", "red=" + result.path("threshold")))
                .isEqualTo(labels);
    }

    @ParameterizedTest
    @ValueSource(strings = {"two", "three", "several"})
    void everyCommandAppliesOrStoresAThreshold(String name) throws IOException {
        Path model = file(name + ".psm");
        Path stored = file(name + "-stored.psm");
        Path trained = file(name + "-trained.psm");
        Object[] kind = name.equals("several") ? new Object[] {"--multi-label"} : new Object[0];
        Run.in(root, "", "tune", "-m", model, "--threshold=red=0", "-o", stored).succeeded();
        run(kind, "train", file(name + "-train.csv"), "--threshold=red=0", "-o", trained)
                .succeeded();

        assertThat(predicted(name, model)).anyMatch(cell -> !cell.contains("red"));
        assertThat(predicted(name, stored)).allMatch(cell -> cell.contains("red"));
        assertThat(predicted(name, trained)).isEqualTo(predicted(name, stored));
        assertThat(use("evaluate", name, "--threshold=red=0").out()).containsPattern("red +0\\.\\d+ +1\\.000");
        assertThat(JSON.readTree(file(name + "-trained.metrics.json").toFile())
                        .findPath("red")
                        .path("recall")
                        .asDouble())
                .isEqualTo(1);
        assertThat(Run.in(root, "", "compare", model, stored, file(name + ".csv"), "--threshold=red=0")
                        .out())
                .contains("the same prediction for every row");
    }

    @Test
    void anUnsupportedTargetIsWrittenOnlyAnyway() {
        Path tuned = file("unsupported.psm");
        Run refused = use("tune", "two", "--min-recall=red=0.999", "-o", tuned);

        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.out()).contains("NOT SUPPORTED", "best      --min-recall red=0.9");
        assertThat(tuned).doesNotExist();
        use("tune", "two", "--min-recall=red=0.999", "-o", tuned, "--anyway").succeeded();
        assertThat(tuned).exists();
    }

    @Test
    void aTargetThatNoThresholdMeetsIsNeverWritten() throws IOException {
        Path reversed = Files.writeString(
                file("reversed.csv"), "label,text\nblue,ed1 ed2 ed3 ed4 ed5\nred,lue1 lue2 lue3 lue4 lue5\n");
        Path tuned = file("unreached.psm");
        Run run = Run.in(
                root, "", "tune", reversed, "-m", file("two.psm"), "--min-precision=red=0.9", "--anyway", "-o", tuned);

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("no threshold reaches --min-precision red=0.9");
        assertThat(tuned).doesNotExist();
    }

    @Test
    void trainingDataIsLeftOutOfSeveralFiles() {
        Run both = use("tune", "two", file("two-train.csv"), "--min-recall=red=0.9");
        Run known = Run.in(root, "", "tune", file("two-train.csv"), "-m", file("two.psm"), "--min-recall=red=0.9");

        assertThat(both.out()).contains(": 600 texts, 150 of them red", "excluded  600 texts", "supported:");
        assertThat(known.out()).contains("no guarantee: the model was trained on this data");
        assertThat(use("evaluate", "two", file("two-train.csv")).out()).contains("600 texts scored", "excluded: 600");
    }

    @Test
    void predictFollowsATunedDropThreshold() throws IOException {
        Path tuned = file("mail-tuned.psm");
        use("tune", "mail", "--min-kept=0.95", "-o", tuned).succeeded();
        double drop = ModelFile.read(tuned).policy().drop();

        assertThat(predicted("mail", tuned))
                .isEqualTo(predicted("mail", file("mail.psm"), "--threshold=spam=" + drop))
                .isNotEqualTo(predicted("mail", file("mail.psm")));
    }

    @ParameterizedTest
    @CsvSource({"two, red=0.7", "several, red=0.7", "mail, 0.7"})
    void ownLabelsAreNeverDescribedAsCleaning(String name, String target) {
        Path model = file(name + ".psm");
        Stream.of(
                        use("evaluate", name),
                        use("tune", name, "--min-precision", target),
                        Run.in(root, "", "compare", model, model, file(name + ".csv")))
                .forEach(run -> assertThat(run.succeeded().out() + run.err())
                        .doesNotContain("KEEP", "news", "on-topic", "clean", "review", "drop", "two-line")
                        .matches(text -> name.equals("mail") || !text.contains("spam")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"two", "several"})
    void evaluateWritesEveryPrediction(String name) throws IOException {
        Path rows = file(name + "-predictions.csv");
        use("evaluate", name, "--predictions", rows, "--threshold=red=0").succeeded();

        assertThat(Files.readAllLines(rows).subList(1, 601)).allMatch(row -> row.contains("red"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--trainer=logistic", "--trainer=naive-bayes", "--recipe=words"})
    void namedSettingsSelectThresholdsUnlessTurnedOff(String option) throws IOException {
        Path model = file("named.psm");
        Run.in(root, "", "train", file("two-train.csv"), option, "-o", model).succeeded();
        assertThat(ModelFile.read(model).manifest().get("labelThresholds")).startsWith("chosen for macro F1");

        Run.in(root, "", "train", file("two-train.csv"), option, "--most-probable", "-o", model)
                .succeeded();
        assertThat(ModelFile.read(model).labelThresholds()).isEmpty();
    }

    @Test
    void aModelInTribuosFormatIsScoredWithTheThresholdsInItsManifest() throws IOException {
        Path config = Run.PROJECT.resolve("train/configs/random-forest.xml");
        Run run =
                Run.in(root, "", "train", file("two-train.csv"), "--trainer-config", config, "-o", file("forest.psm"));

        assertThat(run.succeeded().out() + run.err()).contains("Without them, macro F1 is");
        assertThat(Files.readString(file("forest.tribuo.manifest.json"))).contains("labelThresholds.relative.red");
    }

    @Test
    void namingTheDefaultsGivesTheDefaultScores() throws IOException {
        String trainer = "--trainer=liblinear(loss=svm,cost=0.3,eps=0.6)";
        Run.in(root, "", "train", file("two-train.csv"), trainer, "--recipe=texts+vectors", "-o", file("same.psm"))
                .succeeded();

        assertThat(ModelFile.read(file("two.psm")).labelThresholds()).isNotEmpty();
        assertThat(file("same.metrics.json")).hasSameTextualContentAs(file("two.metrics.json"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            predict  | --threshold=0.5                          | 2 | expected LABEL=NUMBER
            predict  | --threshold=red=2                        | 2 | a probability from 0 to 1
            predict  | --threshold=rde=0.5                      | 3 | 'rde' (expected one of blue, red)
            evaluate | --threshold=red=0.5 --threshold=blue=0.5 | 3 | names both blue and red
            tune     | --min-precision=0.9                      | 3 | must name a label
            tune     | --min-recall=0.9                         | 2 | expected LABEL=NUMBER
            tune     | --min-recall=rde=0.9                     | 3 | 'rde' (expected one of blue, red)
            tune     | --min-recall=red=0.9 --review=0.5        | 2 | --review applies only
            tune     | --threshold=red=0.5                      | 2 | requires -o
            tune     | --anyway                                 | 2 | name a target
            """)
    void mistakesAreExplained(String command, String options, int code, String message) {
        Run run = use(command, "two", (Object[]) options.split(" ", -1));

        assertThat(run.code()).as(run.err()).isEqualTo(code);
        assertThat(run.err()).contains(message).doesNotContain("spam");
    }
}
