package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.spark.sql.Row;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leaving out and rescuing off-topic articles. */
@Tag("slow")
class OffTopicRowsTest {
    private static final String TALKS =
            "Russia and Ukraine exchanged 200 prisoners of war on Friday after talks in Istanbul.\\n"
                    + "NATO allies will discuss further military aid and new sanctions against Moscow at a summit next week.";
    private static final String FOOTBALL =
            "The striker scored twice in the second half as United beat City 3-1 in the league.\\n"
                    + "The coach praised his goalkeeper, who saved a penalty in the last minute of the match.";

    @TempDir
    Path folder;

    @Test
    void offTopicRowsMoveToTheRejectsUnlessTheyAreRescued() throws IOException {
        Path ids = Files.writeString(folder.resolve("ids.txt"), "c\r\nnone\r\n");
        Path out = folder.resolve("out");
        Path rejects = folder.resolve("rejects");
        Local.Run run = Local.spark(
                input(),
                out,
                "--skip-off-topic",
                "--rejects",
                rejects,
                "--keep-ids",
                ids,
                "--keep-articles-with",
                "Wembley");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.err()).contains("1 id matched no record: 'none'", "4 records; 1 off-topic article left out");
        assertThat(column(out, "id")).containsExactly("a", "c", "d");
        assertThat(column(out, "cleaned").get(1)).isEqualTo(FOOTBALL.replace("\\n", "\n"));
        assertThat(column(rejects, "id")).containsExactly("b");
        assertThat(column(rejects, "text")).containsExactly(FOOTBALL.replace("\\n", "\n"));
        assertThat(Local.SPARK.read().parquet(out.toString()).columns()).doesNotContain(CorpusOutput.REJECTED);
    }

    @Test
    void skippedRowsLeaveNoFiles() throws IOException {
        Path out = folder.resolve("out");
        Local.Run run = Local.spark(input(), out, "--skip-off-topic", "--to", "jsonl");
        assertThat(run.err()).contains("3 off-topic articles left out");
        assertThat(Local.lines(out)).singleElement().asString().startsWith("{\"id\":\"a\"");
        assertThat(out.toFile().list((in, name) -> !name.startsWith(".")))
                .containsExactlyInAnyOrder("_SUCCESS", "part-00000.json");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jsonl", "parquet"})
    void aSharedIdIsRefusedAndItsQualifiedIdDropsOneRecord(String format) throws IOException {
        Path in = withSharedIds(format);
        Path out = folder.resolve("out");
        Path ids = Files.writeString(folder.resolve("ids.txt"), "a\nb\nc\n");
        Local.Run refused = Local.spark(in, out, "--drop-ids", ids, "--part-size", "300");
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err())
                .contains("2 records have the id 'a'", "such as 'a#in:1', 'a#in:4'", "1 other id: 'c'");

        Files.writeString(ids, "a#in:4\nb\n");
        Local.Run run = Local.spark(in, out, "--drop-ids", ids, "--part-size", "300", "--skip-off-topic");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.err()).doesNotContain("matched no record");
        assertThat(column(out, "id")).containsExactly("a", "c");
        assertThat(column(out, "cleaned")).containsOnly(TALKS.replace("\\n", "\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"jsonl", "parquet"})
    void aQualifiedIdKeepsOneRecordUnderItsOwnId(String format) throws IOException {
        Path out = folder.resolve("out");
        Path ids = Files.writeString(folder.resolve("ids.txt"), "c#in:5\n");
        Local.Run run = Local.spark(withSharedIds(format), out, "--keep-ids", ids, "--skip-off-topic");
        assertThat(run.err()).doesNotContain("matched no record");
        assertThat(column(out, "id")).containsExactly("a", "a", "b", "c", "c");
    }

    private Path withSharedIds(String format) throws IOException {
        Path lines = Files.writeString(
                folder.resolve("in.jsonl"),
                line("a", TALKS)
                        + line("b", TALKS)
                        + line("c", TALKS)
                        + line("a", TALKS + " Kyiv agreed.")
                        + line("c", FOOTBALL)
                        + line("d", FOOTBALL));
        if (format.equals("jsonl")) {
            return lines;
        }
        Path table = folder.resolve("table");
        Local.SPARK.read().json(lines.toString()).coalesce(1).write().parquet(table.toString());
        try (Stream<Path> files = Files.list(table)) {
            Path part = files.filter(file -> file.toString().endsWith(".parquet"))
                    .findFirst()
                    .orElseThrow();
            return Files.copy(part, folder.resolve("in.parquet"));
        }
    }

    private Path input() throws IOException {
        return Files.writeString(
                folder.resolve("in.jsonl"),
                line("a", TALKS)
                        + line("b", FOOTBALL)
                        + line("c", FOOTBALL)
                        + line("d", FOOTBALL + " The final is at Wembley."));
    }

    private static String line(String id, String text) {
        return "{\"id\": \"" + id + "\", \"topic\": \"news\", \"text\": \"" + text + "\"}\n";
    }

    private static List<String> column(Path table, String name) {
        return Local.SPARK.read().parquet(table.toString()).orderBy("id").collectAsList().stream()
                .map((Row row) -> row.<String>getAs(name))
                .toList();
    }
}
