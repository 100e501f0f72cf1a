package org.parasift.train.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.wording.ReadLog;

/** Labelled data as fastText, Label Studio and scikit-learn store it. */
class OtherToolsTest {
    private static final List<String> ROWS = List.of("world: Talks go on, he said.", "sport: A late goal");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "__label__world Talks go on, he said.\n__label__sport A late goal",
                "\uFEFF__label__world\tTalks go on, he said.\r\n\r\n\uFEFF__label__sport\tA late goal\r\n",
                "Talks go on, he said. __label__world\rA late goal\t__label__sport\r",
                "__label__world , Talks go on, he said.\n__label__sport , A late goal\n",
                "__label__world,\"Talks go on, he said.\"\n__label__sport,A late goal\n",
                "\"Talks go on, he said.\",__label__world\nA late goal,__label__sport\n",
                "\"__label__world Talks go on, he said.\"\n__label__sport A late goal\n",
                "Unlabelled\n__label__world Talks go on, he said.\n__label__sport __label__sport A late goal\n",
                "text,label\n\"Talks go on, he said.\",['world']\nA late goal,['sport']\nNothing,[]\n"
            })
    void variantsGiveTheSameRows(String content) throws IOException {
        assertThat(rows(read(content, CsvColumns.USUAL))).isEqualTo(ROWS);
    }

    @Test
    void aTableWithFastTextLabelsIsStillATable() throws IOException {
        assertThat(rows(read("label\ttext\n__label__a\tOne\n", CsvColumns.USUAL)))
                .containsExactly("__label__a: One");
    }

    @Test
    void severalLabelsAreRejectedForTrainingAndScoring() throws IOException {
        Corpus corpus = read("__label__a One\r\n\r\n__label__b __label__c Two\n", CsvColumns.USUAL);
        String message = "data:3: several labels for one text, '[\"b\", \"c\"]'";
        assertThatThrownBy(() -> CorpusChecks.trainable(corpus)).hasMessageStartingWith(message);
        assertThatThrownBy(() -> CorpusChecks.requireLabels(corpus, List.of("a", "b"), "the model"))
                .hasMessageStartingWith(message);
    }

    @Test
    void aModelTrainedOnListsStillFindsItsLabels() throws IOException {
        Corpus corpus = read("text,label\nOne,['a']\n", CsvColumns.USUAL);
        assertThat(corpus.spelledLike(List.of("['a']", "['b']")).labels()).containsExactly("['a']");
    }

    @Test
    void anOversizedFastTextLineIsSkippedWhenLenient() throws IOException {
        Path file = write("data", "__label__a " + "x".repeat(1 << 20) + "\n__label__b Two\n");
        Corpus corpus = CorpusReader.read(file, limited(true));
        assertThat(rows(corpus)).containsExactly("b: Two");
        assertThat(corpus.examples().get(0).line()).isEqualTo(2);
        assertThatThrownBy(() -> CorpusReader.read(file, limited(false))).hasMessageContaining("data:1: a record of");
    }

    @Test
    void labelStudioAnnotationsAreResolved() throws IOException {
        String world = "{'result': [" + choice("topic", "world") + "]";
        String sport = "{'result': [" + choice("topic", "sport") + "]";
        Corpus corpus = tasks(
                CsvColumns.USUAL,
                "{'annotations': [], 'predictions': [" + sport + "}], 'data': {'text': 'Open', 'label': 'old'}}",
                task("Majority", world + "}", sport + "}", world + "}"),
                task("Tie", world + "}", sport + "}"),
                task("Truth", world + "}", world + "}", sport + ", 'ground_truth': true}"),
                task("Cancelled", world + ", 'was_cancelled': true}", sport + "}"),
                "{'completions': [" + world + "}], 'data': {'$undefined$': 'Legacy'}}");
        assertThat(rows(corpus))
                .containsExactly("world: Majority", "sport: Truth", "sport: Cancelled", "world: Legacy");
        assertThat(ReadLog.of(corpus.warnings()).skipped()).containsEntry("no label", 2L);
        assertThat(ReadLog.of(corpus.warnings()).problems())
                .map(String::valueOf)
                .contains("data:4: annotations disagree; a tie counts as no label");
    }

    @Test
    void labelStudioTasksCanBeParagraphs() throws IOException {
        String spam = "'annotations': [{'result': [" + choice("class", "spam") + "]}]}";
        Corpus corpus = tasks(
                CsvColumns.USUAL,
                "{'data': {'article': 'a', 'paragraph': 1, 'site': 'x.org', 'body': 'Two'}, " + spam,
                "{'data': {'article': 'a', 'paragraph': 0, 'site': 'x.org', 'body': 'One'}, " + spam);
        assertThat(corpus.articles()).hasSize(1);
        assertThat(rows(corpus)).containsExactly("spam: One", "spam: Two");
        assertThat(corpus.examples().get(0).site()).isEqualTo("x.org");
    }

    @Test
    void oneOfSeveralLabelStudioQuestionsMustBeSelected() throws IOException {
        String task = task(
                "One",
                "{'result': [" + choice("tone", "calm")
                        + ", {'from_name': 'topic', 'type': 'taxonomy', 'value': {'taxonomy': [['world', 'asia']]}}]}");
        assertThatThrownBy(() -> tasks(CsvColumns.USUAL, task))
                .hasMessageContainingAll("tone, topic", "CsvColumns.withLabel");
        assertThat(rows(tasks(CsvColumns.USUAL.withLabel("topic"), task))).containsExactly("world > asia: One");
    }

    @Test
    void labelStudioSpansAndMultipleChoicesAreRejected() throws IOException {
        String span = "{'result': [{'from_name': 'ner', 'type': 'labels', 'value': {'start': 0, 'labels': ['X']}}]}";
        assertThatThrownBy(() -> tasks(CsvColumns.USUAL, task("One", span)))
                .hasMessageContaining("only span annotations");
        Corpus several = tasks(CsvColumns.USUAL, task("One", "{'result': [" + choice("topic", "a', 'b") + "]}"));
        assertThatThrownBy(() -> CorpusChecks.trainable(several)).hasMessageStartingWith("data:2: several labels");
    }

    @Test
    void classFoldersGiveOneTextPerFile() throws IOException {
        write("set/sport/2024/10451", "A late goal\n");
        write("set/world/a.txt", "Talks go on,\nhe said.");
        write("set/world/empty.txt", " ");
        write("set/world/photo.jpg", "x");
        write("set/world/.ipynb_checkpoints/a.txt", "copy");
        write("set/__MACOSX/a.txt", "fork");
        write("set/README.txt", "About");
        Corpus corpus = CorpusReader.readCsv(folder.resolve("set"), CsvColumns.USUAL);
        assertThat(rows(corpus)).containsExactly("sport: A late goal", "world: Talks go on,\nhe said.");
        assertThat(corpus.standalone()).isTrue();
        assertThat(corpus.sha256ByFile()).containsOnlyKeys("set");
        assertThat(ReadLog.of(corpus.warnings()).skipped())
                .isEqualTo(Map.of(
                        "a blank text", 1L, "not a text file", 1L, "a hidden, system or documentation file", 3L));
    }

    @Test
    void splitsAndOversizedFilesInClassFoldersAreRejected() throws IOException {
        write("set/train/a/1.txt", "x".repeat(101));
        write("set/test/a/1.txt", "One");
        assertThatThrownBy(() -> CorpusReader.readCsv(folder.resolve("set"), CsvColumns.USUAL))
                .hasMessageContaining("pass one split, such as " + folder.resolve("set/train"));
        assertThatThrownBy(() -> CorpusReader.read(folder.resolve("set/train"), limited(false)))
                .hasMessageContaining("1.txt: a record of");
    }

    private static CorpusOptions limited(boolean lenient) {
        return new CorpusOptions(
                CsvColumns.USUAL,
                Optional.empty(),
                lenient,
                false,
                Optional.empty(),
                false,
                100,
                UnaryOperator.identity());
    }

    private static String choice(String control, String label) {
        return "{'from_name': '%s', 'to_name': 'text', 'type': 'choices', 'value': {'choices': ['%s']}}"
                .formatted(control, label);
    }

    private static String task(String text, String... annotations) {
        return "{'id': 1, 'annotations': [" + String.join(", ", annotations) + "], 'data': {'text': '" + text + "'}}";
    }

    private static Corpus tasks(CsvColumns columns, String... tasks) throws IOException {
        return read(("[\n" + String.join(",\n", tasks) + "]").replace('\'', '"'), columns);
    }

    private static Corpus read(String content, CsvColumns columns) throws IOException {
        return CorpusReader.read(
                new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8)), "data", CorpusOptions.of(columns));
    }

    private Path write(String name, String content) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }

    private static List<String> rows(Corpus corpus) {
        return corpus.counted().stream()
                .map(row -> row.label() + ": " + row.text())
                .toList();
    }
}
