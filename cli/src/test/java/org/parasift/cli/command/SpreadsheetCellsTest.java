package org.parasift.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Samples;

/** Cells that Parasift creates stay text in a spreadsheet, and copied cells stay as they are. */
class SpreadsheetCellsTest {
    private static final String STORY = Samples.TALKS.substring(0, Samples.TALKS.indexOf('\n'));

    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource({"classify, csv", "classify, tsv", "clean, csv", "clean, tsv", "predict, csv", "tokenize, csv"})
    void cellsFromJsonAreEscaped(String command, String format) {
        String json = "{\"id\": \"@a\", \"text\": \"=1+1 " + STORY + "\"}\n";
        assertThat(out(json, command, "-", "--to", format))
                .contains("'@a")
                .doesNotContainPattern("(?m)(^|[,\t])\"?[=@]");
    }

    @Test
    void valuesAndNamesComeBackFromATable() {
        String fields = "{\"id\": \"'=a\", \"@type\": \"-b\", \"text\": \"=1+1 " + STORY + "\"";
        String table = out(fields + "}\n", "clean", "-", "--to", "csv");
        assertThat(table).startsWith("id,'@type,text\n''=a,'-b,\"'=1+1 ");
        assertThat(out(table, "clean", "-", "--to", "jsonl")).startsWith(fields);
        assertThat(out(table, "clean", "-", "--to", "text")).startsWith("=1+1 ");
        assertThat(out(table, "clean", "-", "--to", "csv")).isEqualTo(table);
        assertThat(out(table, "clean", "-", "--to", "csv", "--csv-safe")).isEqualTo(table);
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1 ", "'=1+1 ", "'Tis "})
    void copiedCellsStayAndAreRestored(String start) {
        String cleaned = "id,=sum,'@user,text\n-7,=A1,'-5,\"" + start + STORY + "\"\n";
        assertCleanedAndRestored(cleaned, cleaned);
        assertCleanedAndRestored(cleaned.replace(STORY, STORY + "\n" + Samples.TEASER), cleaned);
    }

    @Test
    void removingTheFirstLineMakesNoFormula() {
        assertCleanedAndRestored(
                "id,text\na,\"" + Samples.TEASER + "\n=1+1 " + STORY + "\"\n", "id,text\na,\"'=1+1 " + STORY + "\"\n");
    }

    @Test
    void aTextIsRestoredFromItsEscapedCell() {
        String text = "=1+1 " + STORY + "\n" + Samples.TEASER + "\n";
        Path log = root.resolve("log");
        String table = out(text, "clean", "-", "--to", "csv", "--removed", log);
        assertThat(table).contains("'=1+1");
        assertThat(out(table, "restore", "-", "--removed", log)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    One.\\nSee C:\\talks and \\reports.  | One.␊See C:\\talks and \\reports.
                    One.\\r\\nSee \\\\server\\data.      | One.␊See \\\\server\\data.
                    One.\\nSee C:\\news.                 | One.␊See C:\\news.
                    One.\\nTwo\\nand C:\\\\talks.        | One.␊Two␊and C:\\talks.
                    """)
    void aWrittenLineBreakInTsvLeavesPathsAlone(String cell, String text) {
        assertThat(out(
                        "id\ttext\na\t" + cell + "\n",
                        "clean",
                        "-",
                        "--from",
                        "tsv",
                        "--to",
                        "text",
                        "--keep",
                        "One",
                        "--keep",
                        "See",
                        "--keep",
                        "Two",
                        "--keep",
                        "and"))
                .isEqualTo(text.replace('␊', '\n') + "\n");
    }

    private void assertCleanedAndRestored(String table, String cleaned) {
        Path log = root.resolve("log-" + table.length());
        String written = out(table, "clean", "-", "--to", "csv", "--removed", log);
        assertThat(written).isEqualToIgnoringNewLines(cleaned);
        assertThat(out(written, "restore", "-", "--removed", log)).isEqualTo(table);
    }

    private String out(String input, Object... arguments) {
        return Run.in(root, input, arguments).succeeded().out();
    }
}
