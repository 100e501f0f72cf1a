package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.ModelFile;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.Run;
import org.parasift.train.eval.MostDoubtful;

class MostDoubtfulTest {
    /** A sure text, a doubtful one, its repetition, a blank, a training text, and one that leans to world. */
    private static final List<String> TEXTS = List.of(
            "team scored goal",
            "team minister",
            "Team  Minister",
            "",
            "the team scored goal 2",
            "minister signed goal treaty");

    @TempDir
    static Path root;

    private static Path data;
    private static Path model;
    private static Path pool;

    @TempDir
    Path folder;

    @BeforeAll
    static void train() throws IOException {
        StringBuilder rows = new StringBuilder("label,text\n");
        for (int i = 0; i < 20; i++) {
            rows.append((i % 2 == 0 ? "sport,the team scored goal " : "world,the minister signed treaty ") + i + "\n");
        }
        data = Files.writeString(root.resolve("old.csv"), rows);
        model = root.resolve("topics.psm");
        Run.in(root, "", "train", data, "--recipe", "words", "-o", model).succeeded();
        StringBuilder table = new StringBuilder("id,text,note\n");
        for (int i = 0; i < TEXTS.size(); i++) {
            table.append("r" + i + "," + TEXTS.get(i) + ",\"a,b\"\n");
        }
        pool = Files.writeString(root.resolve("pool.csv"), table);
    }

    private static Run select(Path input, Path with, Object... options) {
        Stream<Object> words = Stream.of("predict", input, "-m", with, "--most-doubtful");
        return Run.in(root, "", Stream.concat(words, Stream.of(options)).toArray());
    }

    private static List<String> column(Run run, int index) {
        return run.succeeded()
                .out()
                .lines()
                .skip(1)
                .map(line -> line.split(",", -1)[index])
                .toList();
    }

    @Test
    void writesTheMostDoubtfulRowsWithAllTheirColumns() {
        assertThat(select(pool, model, 2).succeeded().out()).matches("""
                id,text,note,parasift_label,parasift_probability
                r1,team minister,"a,b",\\w+,0\\.\\d{6}
                r5,minister signed goal treaty,"a,b",world,[01]\\.\\d{6}
                """);
    }

    @Test
    void skipsBlankRepeatedAndTrainingTextsAsTheLibraryDoes() throws IOException {
        Run run = select(pool, model, 10);
        assertThat(column(run, 0)).containsExactly("r1", "r5", "r0");
        assertThat(run.err()).contains("selected only 3 rows");
        assertThat(MostDoubtful.of(ParagraphClassifier.of(ModelFile.read(model)))
                        .select(TEXTS, 10))
                .isEqualTo(column(run, 1));
    }

    @Test
    void followsAThresholdOfTheUser() {
        assertThat(column(select(pool, model, 1, "--threshold", "sport=1"), 0)).containsExactly("r0");
    }

    @Test
    void selectsForAMultiLabelModel() throws IOException {
        Path tags = folder.resolve("tags.psm");
        Run.in(root, "", "train", data, "--multi-label", "--recipe", "words", "-o", tags)
                .succeeded();
        List<String> texts = column(select(pool, tags, 10), 1);
        assertThat(texts).hasSize(3).startsWith("team minister");
        assertThat(MostDoubtful.of(MultiLabelClassifier.load(tags)).select(TEXTS, 10))
                .isEqualTo(texts);
    }

    @Test
    void recordsOfAWrapperBecomeOneArray() throws IOException {
        Path wrapped = Files.writeString(folder.resolve("pool.json"), """
                {"source": "x", "items": [
                  {"text": "team scored goal", "n": 1},
                  {"text": "minister signed goal treaty", "n": 2},
                  {"text": "team minister", "n": 3}]}
                """);
        JsonNode selected = new ObjectMapper()
                .readTree(select(wrapped, model, 2).succeeded().out());
        assertThat(selected).extracting(row -> row.path("n").asInt()).containsExactly(3, 2);
    }

    @Test
    void trainTakesTheFileOnceItHasLabels() throws IOException {
        Path next = folder.resolve("next.csv");
        select(pool, model, 2, "-o", next).succeeded();
        List<String> lines = Files.readAllLines(next);
        Files.write(next, List.of(lines.get(0) + ",label", lines.get(1) + ",sport", lines.get(2) + ",world"));
        Path better = folder.resolve("better.psm");
        Run.in(root, "", "train", data, next, "--recipe", "words", "-o", better).succeeded();
        assertThat(column(select(pool, better, 10), 0)).containsExactly("r0");
    }

    @Test
    void anUnreadableRecordIsReportedAndNotSelected() throws IOException {
        Path broken = Files.writeString(folder.resolve("pool.jsonl"), "{\"text\": \"team minister\"}\n{broken\n");
        Run run = select(broken, model, 2);
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.out()).hasLineCount(1).contains("team minister");
        assertThat(run.err()).contains("pool.jsonl:2");
    }

    @ParameterizedTest
    @CsvSource({"0, --csv-safe, expected 1 or more", "1, --to=labels, --to labels", "1, --resume, --resume cannot"})
    void refusesWhatHasNoMeaning(int count, String option, String message) {
        Run run = select(pool, model, count, option, "-o", folder.resolve("next.csv"));
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains(message);
    }
}
