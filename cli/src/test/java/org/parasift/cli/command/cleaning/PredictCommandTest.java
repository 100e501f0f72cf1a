package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.cli.Run;
import org.parasift.io.internal.record.JsonObject;

class PredictCommandTest {
    private static final String TABLE = """
            id,text,note
            1,"the team scored
            a late goal",x
            2,the minister signed a treaty,"a,b"
            3,,blank
            """;

    @TempDir
    static Path root;

    private static Path model;

    @TempDir
    Path folder;

    @BeforeAll
    static void train() {
        StringBuilder rows = new StringBuilder("label,text\n");
        for (int i = 0; i < 20; i++) {
            rows.append((i % 2 == 0 ? "sport,the team scored goal " : "world,the minister signed treaty ") + i + "\n");
        }
        model = root.resolve("my topics.psm");
        Run run = Run.in(root, rows.toString(), "train", "-", "--recipe", "words", "-o", model);
        assertThat(run.out()).endsWith("use it    parasift predict FILE -m '" + model + "'\n");
    }

    private static Run predict(String input, Object... options) {
        return Run.in(
                root,
                input,
                Stream.concat(Stream.of("predict", "-", "-m", model), Stream.of(options))
                        .toArray());
    }

    @Test
    void keepsEveryColumnAndRowAndAppendsThePrediction() {
        Run run = predict(TABLE, "--from", "csv");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out()).matches("""
                id,text,note,parasift_label,parasift_probability
                1,"the team scored
                a late goal",x,sport,0\\.\\d{6}
                2,the minister signed a treaty,"a,b",world,0\\.\\d{6}
                3,,blank,,
                """);
        assertThat(run.err()).contains("standard input (id 3): a blank text, so there is nothing to classify");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"\"", "\" \\t\\n\"", "\"\u00A0\"", "null"})
    void aBlankTextGetsNoLabelInAnyFormat(String text) {
        String input = "{\"text\": " + text + "}\n{\"text\": \"a goal\"}\n";
        Run labels = predict(input, "--from", "jsonl", "--to", "labels");
        assertThat(labels.code()).as(labels.err()).isZero();
        assertThat(labels.out()).isEqualTo("\nsport\n");
        assertThat(predict(input, "--from", "jsonl", "--to", "tsv").out()).contains("\t\t\n");
        assertThat(predict(input, "--from", "jsonl", "--to", "jsonl").out())
                .containsOnlyOnce("\"status\": \"ok\", \"label\": null, \"probability\": null}");
    }

    @Test
    void aBlankTextGetsNoLabelWithAllProbabilitiesEither() throws IOException {
        Run run = predict("{\"text\": \"\"}\n", "--from=jsonl", "--to=jsonl", "--all-probabilities");
        assertThat(new ObjectMapper().readTree(run.out()).at("/parasift/label").isNull())
                .isTrue();
        assertThat(run.err()).contains("a blank text, so there is nothing to classify");
    }

    @Test
    void aModelOfAnEarlierReleaseKeepsItsPriorForABlankText() throws IOException {
        Path earlier = root.resolve("earlier.psm");
        ModelFile.write(ModelFile.read(model).withManifest(Map.of("version.parasift", "1.0.0")), earlier);
        Run run = Run.in(root, "{\"text\": \"\"}\n", "predict", "-", "-m", earlier, "--all-probabilities");
        JsonNode result = new ObjectMapper().readTree(run.out()).path("parasift");
        Verdict prior = ParagraphClassifier.load(earlier).classifyText("zzqx");
        assertThat(result.path("label").asText()).isEqualTo(prior.label());
        assertThat(result.at("/probabilities/world").asDouble()).isCloseTo(prior.probability("world"), within(1e-9));
    }

    @Test
    void aSecondRunOverwritesItsColumns() {
        String once = predict(TABLE, "--from", "csv", "--all-probabilities").out();
        assertThat(once)
                .startsWith("id,text,note,parasift_label,parasift_probability,"
                        + "parasift_probability_sport,parasift_probability_world\n");
        assertThat(predict(once, "--from", "csv", "--all-probabilities").out()).isEqualTo(once);
    }

    @Test
    void jsonHasTheProbabilitiesOfTheLibrary() throws IOException {
        String text = "the team scored\nafter the minister left";
        Run run = predict(
                "{\"n\": 1.50, \"text\": " + JsonObject.quote(text) + "}\n", "--to", "jsonl", "--all-probabilities");
        assertThat(run.out()).startsWith("{\"n\": 1.50, \"text\": ");
        JsonNode result = new ObjectMapper().readTree(run.out()).path("parasift");
        Verdict expected = ParagraphClassifier.load(model).classifyText(text);
        assertThat(result.path("label").asText()).isEqualTo(expected.label());
        assertThat(result.path("probability").asDouble()).isCloseTo(expected.probability(), within(1e-14));
        assertThat(result.at("/probabilities/world").asDouble())
                .isCloseTo(expected.probability("world"), within(1e-14));
    }

    @Test
    void theRowsOfAnArticleAreSeparateTexts() {
        String rows = "article,paragraph,text\na,1,the minister signed\nb,0,a goal\na,0,the team scored\n";
        assertThat(predict(rows, "--from", "csv", "--to", "labels").out()).isEqualTo("world\nsport\nsport\n");
        assertThat(predict(rows, "--article-column", "article").code()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aRecordThatCannotBeReadKeepsItsPlaceInEveryFormat(int place) throws IOException {
        List<String> records = new ArrayList<>(List.of("{\"text\": \"a goal\"}", "{\"text\": \"a treaty\"}"));
        records.add(place, "broken");
        List<String> expected = new ArrayList<>(List.of("sport", "world"));
        expected.add(place, "ERROR");
        String input = String.join("\n", records) + "\n";

        Run labels = predict(input, "--from", "jsonl", "--to", "labels");
        assertThat(labels.code()).isEqualTo(1);
        assertThat(labels.out().lines()).isEqualTo(expected);
        assertThat(predict(input, "--to", "csv", "--from", "jsonl")
                        .out()
                        .lines()
                        .skip(1)
                        .map(line -> line.split(",", -1)[1]))
                .isEqualTo(expected);
        JsonNode array = new ObjectMapper()
                .readTree(predict(input, "--from", "jsonl", "--to", "json").out());
        assertThat(array)
                .map(record -> record.at("/parasift/label").asText("ERROR"))
                .isEqualTo(expected);
    }

    @Test
    void aBlankLineKeepsItsPlace() {
        assertThat(predict("a goal\n\na treaty\n", "--from", "lines", "--to", "labels")
                        .out())
                .isEqualTo("sport\nERROR\nworld\n");
    }

    @Test
    void aFileOfLinesGetsTheSameLabelsAsItsFolder() throws IOException {
        Path file = Files.writeString(
                folder.resolve("texts.txt"), "a goal\r\n__label__sport a treaty\n\n<b>a goal</b>\n".repeat(3));
        for (Path input : List.of(file, folder)) {
            Run run = Run.in(root, "", "predict", input, "-m", model, "--from", "lines", "--to", "labels");
            assertThat(run.out()).isEqualTo("sport\nworld\nERROR\nsport\n".repeat(3));
            assertThat(run.code()).isEqualTo(1);
        }
    }

    @Test
    void strictWritesTheLabelsBeforeTheFirstBadLine() {
        Run run = predict("a goal\nbad \0\na treaty\n", "--from", "lines", "--to", "labels", "--strict");
        assertThat(run.out()).isEqualTo("sport\n");
        assertThat(run.code()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"predict", "classify"})
    void linesThatAllFailLeaveAnExistingOutput(String command) throws IOException {
        Path labels = Files.writeString(folder.resolve("labels.txt"), "earlier\n");
        Run run = Run.in(
                root, "bad \0\nbad \0\n", command, "-", "-m", model, "--from", "lines", "--to", "labels", "-o", labels);
        assertThat(run.code()).isEqualTo(1);
        assertThat(labels).hasContent("earlier");
    }

    @Test
    void aLongListOfTextsIsClassifiedInOrder() throws IOException {
        ParagraphClassifier classifier = ParagraphClassifier.load(model);
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            texts.add("goal ".repeat(i) + "treaty ".repeat(600 - i) + i % 20);
        }
        assertThat(classifier.classifyTexts(texts))
                .isEqualTo(texts.stream().map(classifier::classifyText).toList());
    }

    @Test
    void aRowWithoutValuesKeepsItsPlace() {
        assertThat(predict("id,text\n1,a goal\n,\n\n3,a treaty\n", "--from", "csv", "--to", "csv")
                        .out()
                        .lines()
                        .map(line -> line.split(",", -1)[0]))
                .containsExactly("id", "1", "", "3");
        assertThat(predict("text\na goal\n\n\na treaty\n\n", "--from", "csv")
                        .out()
                        .lines()
                        .map(line -> line.split(",", -1)[0]))
                .containsExactly("text", "a goal", "", "", "a treaty");
    }

    @Test
    void aNullInAJsonArrayCostsNoOtherRecord() {
        Run run = predict(
                "[null,{\"text\":\"a goal\"},null,{\"text\":\"a treaty\"},null]", "--from", "jsonl", "--to", "labels");
        assertThat(run.out()).isEqualTo("ERROR\nsport\nERROR\nworld\nERROR\n");
        assertThat(run.err()).doesNotContain("unclosed");
    }

    @Test
    void aRecordWithoutATextKeepsItsFields() {
        String input = "{\"id\":1,\"url\":\"u1\",\"text\":\"a goal\"}\n{\"id\":2,\"url\":\"u2\"}\n";
        assertThat(predict(input, "--to", "csv").out()).endsWith("\n2,u2,,ERROR,\n");
        assertThat(predict(input, "--to", "jsonl").out()).contains("{\"id\":2,\"url\":\"u2\", \"parasift\":");
    }

    @Test
    void aTextFileOfSeveralLinesGetsAHint() {
        Run run = predict("a goal\na team\n", "--to", "labels");
        assertThat(run.out()).isEqualTo("sport\n");
        assertThat(run.err()).contains("--from lines");
    }

    @Test
    void aTableWithoutRowsKeepsItsHeader() {
        assertThat(predict("id,text\n", "--from", "csv").out())
                .isEqualTo("id,text,parasift_label,parasift_probability\n");
    }

    @Test
    void laterJsonRecordsMayHaveMoreFields() throws IOException {
        Path file = Files.writeString(
                folder.resolve("in.jsonl"), "{\"text\": \"a goal\"}\n{\"text\": \"a treaty\", \"note\": \"=1+1\"}\n");
        Path out = folder.resolve("out.tsv");
        assertThat(Run.in(root, "", "predict", file, "-m", model, "-o", out, "--csv-safe")
                        .code())
                .isZero();
        assertThat(Files.readString(out))
                .startsWith("text\tnote\tparasift_label\tparasift_probability\na goal\t\tsport\t")
                .contains("a treaty\t'=1+1\tworld\t");
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "labels"})
    void aResumedRunWritesWhatAnUninterruptedOneDoes(String format) throws IOException {
        String input = "broken\nbroken\n" + "{\"text\": \"the team scored a goal\"}\nbroken\n".repeat(12);
        String expected = predict(input, "--from", "jsonl", "--to", format).out();
        for (int after = 1; after < input.length(); after += 100) {
            Path out = folder.resolve(after + ".out");
            List<Object> command = List.of("predict", "-", "-m", model, "--from", "jsonl", "--to", format, "-o", out);
            Run.interrupted(root, input, after, command.toArray());
            assertThat(out).doesNotExist();
            Run.in(
                    root,
                    input,
                    Stream.concat(command.stream(), Stream.of("--resume")).toArray());
            assertThat(out).hasContent(expected);
        }
    }

    @Test
    void aRunOnATableWithoutAHeaderIsResumed() {
        String input = "1,the team scored\n2,the minister signed\n".repeat(40);
        List<Object> command = List.of("predict", "-", "-m", model, "--from", "csv", "--text-column", 2);
        String expected = Run.in(root, input, command.toArray()).out();
        assertThat(expected.lines().filter(line -> line.contains("sport"))).hasSize(40);
        Path out = folder.resolve("numbered.csv");
        List<Object> toFile =
                Stream.concat(command.stream(), Stream.of("-o", out)).toList();
        Run.interrupted(root, input, input.length() / 2, toFile.toArray());
        assertThat(out).doesNotExist();
        Run.in(
                root,
                input,
                Stream.concat(toFile.stream(), Stream.of("--resume")).toArray());
        assertThat(out).hasContent(expected);
    }

    @Test
    void classifyWarnsWhenItSplitsARow() {
        String table = "text\n\"the team scored\nthe minister signed\"\na goal\n";
        Run split = Run.in(root, table, "classify", "-", "--from", "csv", "-m", model, "--to", "labels");
        assertThat(split.out()).isEqualTo("sport\nworld\nsport\n");
        assertThat(split.err()).contains("parasift predict", "--whole");
        assertThat(Run.in(root, table, "classify", "-", "--from", "csv", "-m", model, "--whole")
                        .succeeded()
                        .err())
                .doesNotContain("predict");
        assertThat(Run.in(root, table, "classify", "-", "--from", "csv", "-m", "built-in")
                        .succeeded()
                        .err())
                .doesNotContain("predict");
    }
}
