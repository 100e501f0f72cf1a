package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.cli.LinearModel;
import org.parasift.cli.Run;

/**
 * Time grows with the text and not with its square: whatever is repeated is read in a second or so, where looking back at
 * all of it for every repetition would take many minutes.
 */
@Tag("slow")
class GrowthTest {
    private static final int SIZE = 1 << 18;
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** What stands before the repeated part; without an entry nothing does. */
    private static final Map<String, String> BEGINNINGS = Map.of(
            "html", "<html><body>",
            "xml", "<doc><p>a</p>",
            "mhtml", "MIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=b\n\n--b\n",
            "csv", "id,text\n1,\"['a'");

    @TempDir
    static Path root;

    @BeforeAll
    static void train() throws IOException {
        LinearModel.install(root);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(
            delimiterString = " => ",
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "text => a",
                "text => a␠",
                "text => a␊",
                "text => The talks went on.␊",
                "text => The talks went on.␠",
                "text => [a](",
                "text => [",
                "text => http://a",
                "text => \u0301",
                "html => <!--",
                "html => <script>",
                "html => <meta␠",
                "html => <meta charset",
                "html => <div>",
                "html => <b>",
                "html => <table>",
                "xml => <div>",
                "xml => <x>a</x>",
                "xml => <x>",
                "mhtml => Content-Type: multipart/mixed; boundary=b␊␊--b␊",
                "mhtml => Content-Type: text/html␊␊<meta ␊--b␊",
                "csv => ␠",
                "csv => \"\"",
                "csv => a,",
                "jsonl => {",
                "jsonl => {\"text\": \"The talks␊",
                "jsonl => [",
                "jsonl => {\"a\":",
                "jsonl => ,",
                "warc => WARC/1.0␊",
                "warc => WARC/1.0␊␊",
                "warc => a:b␊",
            })
    void whateverIsRepeatedIsReadInSeconds(String format, String unit) {
        String repeated = unit.replace('␊', '\n').replace('␠', ' ');
        String text = BEGINNINGS.getOrDefault(format, "") + repeated.repeat(SIZE / repeated.length());
        Run run = assertTimeoutPreemptively(
                LIMIT, () -> Run.linear(root, text, "clean", "-", "--from", format, "--threads", 1));
        assertThat(run.code()).as(run.err()).isBetween(0, 1);
        assertThat(run.err()).doesNotContain("fault of the program", "out of memory");
    }
}
