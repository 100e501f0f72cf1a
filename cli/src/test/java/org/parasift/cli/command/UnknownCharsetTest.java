package org.parasift.cli.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;
import org.parasift.io.ArticleIO;
import org.parasift.io.Documents;
import org.parasift.io.document.Document;

/** Bytes that are not UTF-8 and have no declared charset are refused, with advice that works. */
class UnknownCharsetTest {
    private static final Charset CZECH = Charset.forName("windows-1250");
    private static final String WORD = "Čáslav";
    private static final String STORY = "The two ministers met in " + WORD + " to discuss the border treaty.";

    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.txt   | a.txt:2:   | Talks␊%s␊
            a.csv   | a.csv:2:   | id,text␊1,%s␊
            a.csv   | a.csv:2:   | note,text␊%s,The talks go on.␊
            a.csv   | a.csv:1:   | Čáslav,text␊1,The talks go on.␊
            a.jsonl | a.jsonl:1: | {"text": "%s"}␊
            a.html  | a.html:2:  | <html>␊<p>%s</p></html>
            a.html  | a.html:2:  | <html><meta charset=utf-8>␊<p>%s</p></html>
            a.xml   | a.xml:1:   | <?xml version="1.0"?><article><body>%s</body></article>
            a.eml   | a.eml:     | From: a@example.org␊MIME-Version: 1.0␊Content-Type: text/plain␊␊%s␊
            """)
    void everyFormatNeedsTheOption(String name, String place, String content) throws IOException {
        Path file =
                Files.writeString(root.resolve(name), content.replace('␊', '\n').replace("%s", STORY), CZECH);
        Run refused = clean(file);
        assertThat(refused.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(refused.err()).contains(place + " byte 0xC8", "--encoding windows-1252");
        assertThat(clean(file, "--encoding=windows-1250").succeeded().out()).contains(WORD);
        assertThat(clean(file, "--lenient").succeeded().out()).contains("\uFFFDslav");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/html", "text/plain"})
    void inACrawlTheOptionAppliesOnlyWhereItIsNeeded(String type) throws IOException {
        Path file =
                Files.writeString(root.resolve("a.warc"), resource(type, CZECH) + resource(type, UTF_8), ISO_8859_1);
        assertThat(clean(file).err()).contains("--encoding windows-1252", "1 failed");
        assertThat(clean(file, "--encoding=windows-1250").succeeded().out().lines())
                .hasSize(2)
                .allMatch(line -> line.contains(WORD));
    }

    @Test
    void theLibraryNamesItsOwnMethod() throws IOException {
        try (Documents documents = ArticleIO.open(Files.writeString(root.resolve("a.txt"), STORY, CZECH))) {
            assertThat(((Document.Failed) documents.next()).reason()).contains("a.txt:1:", "withEncoding");
        }
    }

    @Test
    void aListOfIdsMustBeConverted() throws IOException {
        Path ids = Files.writeString(root.resolve("ids.txt"), "a\n" + WORD + "\n", CZECH);
        Run run = clean(Files.writeString(root.resolve("a.txt"), STORY), "--keep-ids=" + ids);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err())
                .contains("ids.txt:2: byte 0xC8", "save the file as UTF-8")
                .doesNotContain("--encoding");
    }

    private static String resource(String type, Charset charset) {
        String body = new String(STORY.getBytes(charset), ISO_8859_1);
        return "WARC/1.0\r\nWARC-Type: resource\r\nWARC-Target-URI: https://example.org/" + charset
                + "\r\nContent-Type: " + type + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body + "\r\n\r\n";
    }

    private Run clean(Path file) {
        return clean(file, "--threads=1");
    }

    private Run clean(Path file, String option) {
        return Run.in(root, "", "clean", file, "--to=jsonl", "--keep=ministers", option);
    }
}
