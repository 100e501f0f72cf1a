package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.testing.Samples.FOOTBALL;
import static org.parasift.cli.testing.Samples.TALKS;
import static org.parasift.cli.testing.Samples.line;
import static org.parasift.cli.testing.Samples.row;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Samples;

/** The output of {@code clean --mark-duplicates}. */
class MarkDuplicatesTest {
    private static final String HEADER = "id,topic,text\r\n";
    private static final String WITH_BOILERPLATE = TALKS + "\n" + Samples.PROMPT + "\n" + Samples.COPYRIGHT;
    private static final String TABLE =
            HEADER + row("a", TALKS) + row("b", FOOTBALL) + row("c", WITH_BOILERPLATE) + row("d", FOOTBALL);

    @TempDir
    Path root;

    @Test
    void theLastColumnNamesTheEarlierArticle() throws IOException {
        Run run = mark(TABLE, "-", "--to=csv", "--results", "--any-topic").succeeded();
        assertThat(run.out()).contains(",parasift_language,parasift_duplicate_of\r\n");
        assertThat(marks(run)).containsExactly("", "", "a", "b");
        assertThat(run.err()).contains("marked    2 articles as duplicates").doesNotContain("share an id");
    }

    @Test
    void emptiedAndFailedRowsAreNotMarked() throws IOException {
        assertThat(marks(mark(TABLE + "e,news\r\n", "-", "--to=csv"))).containsExactly("", "", "a", "", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--to=json", "--to=jsonl"})
    void jsonGainsOnlyTheMark(String format) {
        String member = ", \"duplicate_of\": \"a\"";
        String out = mark(TABLE, "-", format).out();
        assertThat(out).containsOnlyOnce(member);
        assertThat(out.replace(member, ""))
                .isEqualTo(Run.in(root, TABLE, "clean", "-", format).out());
    }

    @Test
    void everyParagraphRowOfACopyIsMarked() throws IOException {
        List<String> story = TALKS.lines().toList();
        String table = "article,paragraph,text\na,0,\"%1$s\"\nb,0,\"%1$s\"\nb,1,\"%2$s\"\na,1,\"%2$s\"\n"
                .formatted(story.get(0), story.get(1));
        assertThat(marks(mark(table, "-", "--to=csv", "--any-topic"))).containsExactly("", "a", "a", "");
    }

    @Test
    void anIdThatSeveralFilesHaveIsNumberedAsInTheOutput() throws IOException {
        Path first = Files.writeString(root.resolve("first.csv"), HEADER + row("1", FOOTBALL));
        Path second = Files.writeString(root.resolve("second.csv"), HEADER + row("1", TALKS) + row("2", TALKS));
        Run run = mark("", first, second, "--to=csv");
        assertThat(marks(run)).containsExactly("", "", "1#2");
        assertThat(run.err()).contains("'1#2' the second");
        assertThat(marks(mark("", first, second, "--to=csv", "--skip-off-topic")))
                .containsExactly("", "1");
    }

    @Test
    void theThreadCountChangesNothing() {
        String input = IntStream.range(0, 300)
                .mapToObj(i -> line("a" + i, i % 3 == 0 ? FOOTBALL : TALKS))
                .collect(Collectors.joining());
        assertThat(mark(input, "-", "--to=jsonl", "--any-topic", "--threads=4").out())
                .contains("duplicate_of")
                .isEqualTo(mark(input, "-", "--to=jsonl", "--any-topic", "--threads=1")
                        .out());
    }

    @Test
    void marksOfAnEarlierRunAreReplaced() throws IOException {
        Run once = mark(TABLE, "-", "--to=csv", "--results", "--any-topic");
        Run twice = mark(once.out(), "-", "--to=csv", "--results");
        assertThat(twice.lines()[0]).isEqualTo(once.lines()[0]);
        assertThat(marks(twice)).containsExactly("", "", "a", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"out.csv", "out.tsv.gz", "out.json", "out.jsonl"})
    void restoreRebuildsTheInput(String name) {
        Path out = root.resolve(name);
        Path log = root.resolve("log.jsonl");
        String marked = mark(TABLE, "-", "--to=csv", "--any-topic").out();
        for (String input : List.of(TABLE, marked, line("a,}", TALKS) + line("b", WITH_BOILERPLATE))) {
            mark(input, "-", "-o", out, "--removed", log).succeeded();
            assertThat(Run.in(root, "", "restore", out, "--removed", log).out()).isEqualTo(input);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "-o, out.txt, --any-topic, requires a table or JSON",
        "--out-dir, out, --to=json, not a folder",
        "-o, out/, --to=csv, not a folder",
        "-o, out.csv, --resume, omit --resume"
    })
    void otherOutputsAreRefused(String option, String name, String other, String message) {
        Run run = mark(TABLE, "-", option, root + "/" + name, other);
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("--mark-duplicates", message);
        assertThat(root.resolve(name)).doesNotExist();
    }

    @Test
    void anInterruptedRunIsNotContinuedWithoutMarks() {
        String input = line("a", TALKS).repeat(20);
        Path out = root.resolve("out.jsonl");
        Run.interrupted(root, input, input.length() / 2, "clean", "-", "--from=jsonl", "-o", out, "--mark-duplicates");
        assertThat(Run.in(root, input, "clean", "-", "--from=jsonl", "-o", out, "--resume")
                        .err())
                .contains("other inputs, options or model");
    }

    private Run mark(String input, Object... arguments) {
        return Run.in(
                root,
                input,
                Stream.concat(Stream.of("clean", "--mark-duplicates"), Stream.of(arguments))
                        .toArray());
    }

    private static List<String> marks(Run run) throws IOException {
        try (CSVParser table = CSVFormat.RFC4180.builder().setHeader().get().parse(new StringReader(run.out()))) {
            return table.stream()
                    .map(cells -> cells.get("parasift_duplicate_of"))
                    .toList();
        }
    }
}
