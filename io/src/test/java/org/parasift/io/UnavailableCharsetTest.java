package org.parasift.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;

/** Declarations of ISO-8859-14, which browsers know and every JDK lacks. */
class UnavailableCharsetTest {
    private static final String CHARSET = "iso-8859-14";
    private static final String ERROR = "the charset 'iso-8859-14', which Java does not support";

    /** The bytes of "Mae'r dŵr yn oer", which windows-1252 would read without complaint. */
    private static final String LEGACY = "Mae'r d\u00F0r yn oer";

    private static final String UTF_8 =
            new String("Mae'r dŵr yn oer".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);

    /** The placeholder is as long as each text once padded, so that the lengths in WARC headers hold. */
    private static final String TEXT = "#".repeat(20);

    static Stream<Arguments> declarations() {
        String page = "<html><p>" + TEXT + "</p></html>";
        return Stream.of(
                Arguments.of("a.html", "<html><meta charset=" + CHARSET + "><p>" + TEXT + "</p></html>"),
                Arguments.of(
                        "a.xml",
                        "<?xml version='1.0' encoding='" + CHARSET + "'?><article><body>" + TEXT + "</body></article>"),
                Arguments.of("a.eml", "MIME-Version: 1.0\n" + part("text/plain", CHARSET, TEXT)),
                Arguments.of("a.mhtml", "MIME-Version: 1.0\n" + part("text/html", CHARSET, page)),
                Arguments.of("a.warc", response("text/html; charset=" + CHARSET, "<meta charset=latin1>" + page)),
                Arguments.of("a.warc", response("text/html", "<meta charset=" + CHARSET + ">" + page)),
                Arguments.of("a.warc", response("text/plain; charset=" + CHARSET, TEXT)));
    }

    @ParameterizedTest
    @MethodSource("declarations")
    void aRecordFailsUnlessItIsUtf8OrAscii(String name, String file) throws IOException {
        assertThat(read(name, fill(file, LEGACY)))
                .singleElement()
                .asString()
                .startsWith(name)
                .contains(ERROR);
        assertThat(read(name, fill(file, UTF_8))).containsExactly("Mae'r dŵr yn oer");
        assertThat(read(name, fill(file, "Bore da"))).containsExactly("Bore da");
    }

    @Test
    void theRestOfACrawlIsRead() throws IOException {
        String crawl = response("text/plain; charset=" + CHARSET, LEGACY) + response("text/plain", "Bore da");
        assertThat(read("a.warc", crawl))
                .satisfiesExactly(
                        first -> assertThat(first).contains("http://example.org/: " + ERROR),
                        second -> assertThat(second).isEqualTo("Bore da"));
    }

    @Test
    void aMessageFailsOnlyForAPartOfItsOwnBody() throws IOException {
        String legacy = part("text/plain", CHARSET, LEGACY);
        String body = part("text/html", "utf-8", "<p>Bore da</p>");
        assertThat(read("a.eml", multipart("alternative", legacy, body))).containsExactly("Bore da");
        assertThat(read("a.eml", multipart("mixed", body, "Content-Disposition: attachment\n" + legacy)))
                .containsExactly("Bore da");
        assertThat(read("a.eml", multipart("mixed", body, "Content-Type: message/rfc822\n\n" + legacy)))
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo("Bore da"),
                        second -> assertThat(second).contains(ERROR));
    }

    private static String fill(String file, String text) {
        return file.replace(TEXT, text + " ".repeat(TEXT.length() - text.length()));
    }

    private static String part(String type, String charset, String body) {
        return "Content-Type: " + type + "; charset=" + charset + "\n\n" + body + "\n";
    }

    private static String multipart(String subtype, String first, String second) {
        return "MIME-Version: 1.0\nContent-Type: multipart/" + subtype + "; boundary=b\n\n--b\n" + first + "--b\n"
                + second + "--b--\n";
    }

    private static String response(String type, String body) {
        String block = "HTTP/1.1 200 OK\r\nContent-Type: " + type + "\r\n\r\n" + body;
        return "WARC/1.0\r\nWARC-Type: response\r\nWARC-Target-URI: http://example.org/\r\nContent-Length: "
                + block.length() + "\r\n\r\n" + block + "\r\n\r\n";
    }

    /** Returns the text or the error of each record. */
    private static List<String> read(String name, String bytes) throws IOException {
        List<String> records = new ArrayList<>();
        try (InputDocuments documents = InputDocuments.of(
                List.of(name),
                "",
                ReadSettings.DEFAULT,
                file -> new ByteArrayInputStream(bytes.getBytes(StandardCharsets.ISO_8859_1)))) {
            documents.forEachRemaining(document -> records.add(
                    document instanceof InputDocument.Text text
                            ? text.article().text().strip()
                            : ((InputDocument.Failed) document).reason()));
        }
        return records;
    }
}
