package org.parasift.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.LinearModel;
import org.parasift.cli.Run;

/** The options that say what the input is mean the same to every verb that reads texts. */
class ReadingOptionsTest {
    private static final String ROWS = """
            topic,body
            spam,Read more about this story.
            ,The talks go on.
            on-topic,The minister said on Tuesday that talks with Iran would go on.
            spam,
            on-topic,Troops left the capital of Iraq on Monday.
            spam,Sign up for our newsletter.
            """;

    @TempDir
    static Path root;

    private static Path table;

    @BeforeAll
    static void train() throws IOException {
        LinearModel.install(root);
        table = Files.writeString(root.resolve("table.txt"), ROWS);
    }

    private static Run run(String verb, String more) {
        String words = verb.replace("MODEL", LinearModel.file(root).toString()) + " " + table
                + " --text-column body --label-column topic --from csv" + more;
        return Run.in(root, "", (Object[]) words.split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"evaluate -m MODEL", "tune -m MODEL --cost fp=1,fn=1", "compare MODEL built-in"})
    void labelledRowsThatAreNoneAreCountedOrRefused(String verb) {
        Run counted = run(verb, "");
        assertThat(counted.code()).as(counted.err()).isZero();
        assertThat(counted.err())
                .contains("table.txt:3: no label, skipped", "table.txt:5: a blank text, skipped")
                .endsWith("done      6 records read, 2 skipped (1 × a blank text, 1 × no label)\n");
        Run strict = run(verb, " --strict");
        assertThat(strict.code()).isEqualTo(1);
        assertThat(strict.err()).contains("table.txt:3: no label").hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classify -m MODEL", "clean -m MODEL --to text"})
    void aRowWithoutTextIsNoError(String verb) {
        assertThat(run(verb, " --strict").code()).isZero();
    }

    @Test
    void aRowWithoutTextCannotBeExplained() {
        String verb = "explain -m MODEL";
        Run counted = run(verb, "");
        assertThat(counted.code()).isEqualTo(1);
        assertThat(counted.err()).contains("done      6 records read, 1 failed (no paragraph)");
        Run strict = run(verb, " --strict");
        assertThat(strict.code()).isEqualTo(1);
        assertThat(strict.err()).contains("table.txt:5: no paragraph").hasLineCount(1);
    }

    @Test
    void aLabelledRecordBeyondTheLimitIsRefusedOrLeftOut() throws IOException {
        Path file = Files.writeString(
                root.resolve("large.csv"),
                "label,text\nspam,Follow us\nspam," + "x".repeat(2000) + "\nspam,Share this\n");
        Run refused = Run.linear(root, "", "evaluate", file, "--largest-record", "1k");
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).contains("large.csv:3: a record of more than 1024 bytes (see --largest-record;");
        Run lenient = Run.linear(root, "", "evaluate", file, "--largest-record", "1k", "--lenient");
        assertThat(lenient.out()).contains("2 texts scored");
    }

    @Test
    void aMistypedFileGetsTheLikelyOne() {
        Run run = Run.linear(root, "", "evaluate", root.resolve("tabel.txt"));
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("tabel.txt: no such file (did you mean " + table + "?)");
    }

    @Test
    void aFormatWithoutLabelsIsRefused() {
        Run run = Run.linear(root, "", "evaluate", table, "--from", "html");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err())
                .contains("--from HTML (expected csv, tsv, jsonl, xlsx or parquet; omit --from for fastText)");
    }
}
