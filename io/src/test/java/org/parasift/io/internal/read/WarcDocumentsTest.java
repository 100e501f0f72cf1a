package org.parasift.io.internal.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.testing.ZstdAssumption.assumeZstd;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.stream.Decompression;

/** Crawls as tools and servers write them. Each test writes its own. */
class WarcDocumentsTest {
    private static final String TALKS = "The talks go on.";
    private static final String UNREAD = "; the rest of the file was not read";
    private static final byte[] LAST = response("last", "Content-Type: text/html", page("The last page."));

    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            value = {
                "200 OK => Content-Type: text/html",
                "203 Non-Authoritative => Content-Type: text/html ; charset=utf-8",
                "200 => Content-Type: TEXT/HTML;charset=",
                "200 OK => Content-Type: text/html; charset=none-such",
                "200 OK => Server: x",
                "200 OK => Content-Type: application/xhtml+xml",
                "200 OK => Content-Type: text/html␊Content-Type: text/html; charset=utf-8",
                "200 OK => Content-Type: text/html␊a line that is no field␊Content-Encoding:",
                "200 OK => Content-Type: text/html␊Content-Encoding: UTF-8",
                "200 OK => Content-Type: text/html␊Content-Encoding: gzip",
                "200 OK => Content-Type: text/html␊Transfer-Encoding: chunked",
            })
    void aPageIsReadHoweverItsServerDescribesIt(String status, String fields) throws IOException {
        String header = "HTTP/1.1 " + status + "\r\n" + fields.replace("␊", "\r\n") + "\r\n\r\n";
        byte[] answer = concat(bytes(header), page(TALKS));
        assertThat(read(record("WARC-Type: response␊WARC-Target-URI: u", "application/http", answer)))
                .containsExactly("u: " + TALKS);
    }

    @Test
    void whatIsNoPageIsPassedOver() throws IOException {
        assertThat(read(
                        record("WARC-Type: warcinfo", "application/warc-fields", bytes("software: x")),
                        record(
                                "WARC-Type: request␊WARC-Target-URI: u",
                                "application/http",
                                bytes("GET / HTTP/1.1\r\n\r\n")),
                        response("image", "Content-Type: image/png", page(TALKS)),
                        record(
                                "WARC-Type: response␊WARC-Target-URI: u",
                                "application/http",
                                concat(bytes("HTTP/1.1 404 No\r\nContent-Type: text/html\r\n\r\n"), page(TALKS))),
                        record(
                                "WARC-Type: revisit␊WARC-Target-URI: u",
                                "application/http",
                                bytes("HTTP/1.1 200 OK\r\n\r\n")),
                        LAST))
                .containsExactly("last: The last page.");
    }

    @Test
    void resourcesTextsAndOldCrawlsAreRead() throws IOException {
        byte[] western = "Göteborg".getBytes(Charset.forName("windows-1252"));
        assertThat(read(
                        record("WARC-Type: resource␊WARC-Target-URI: <a>", "text/html", page(TALKS)),
                        record("WARC-Type: resource␊WARC-Target-URI: b", "", page(TALKS)),
                        record("WARC-Type: conversion␊WARC-Target-URI: c", "text/plain", bytes(TALKS)),
                        response("d", "Content-Type: text/plain; charset=iso-8859-1", western)))
                .containsExactly("a: " + TALKS, "b: " + TALKS, "c: " + TALKS, "d: Göteborg");
        byte[] answer = concat(bytes("HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n\r\n"), page(TALKS));
        byte[] arc = concat(
                bytes("filedesc://x.arc 0.0.0.0 20080430204825 text/plain 22\n1 0 InternetArchive\n\n\n\n"),
                bytes("http://ä.example/ 192.0.2.1 20080430204826 text/html " + answer.length + "\n"),
                answer,
                bytes("\nhttp://b.example/ 192.0.2.1 20080430204827 text/html " + answer.length + "\n"),
                answer,
                bytes("\n"));
        assertThat(read(arc)).containsExactly("http://ä.example/: " + TALKS, "http://b.example/: " + TALKS);
    }

    @Test
    void segmentsMakeAPage() throws IOException {
        byte[] answer = concat(bytes("HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n\r\n"), page(TALKS));
        byte[] first = record(
                "WARC-Type: response␊WARC-Target-URI: u␊WARC-Record-ID: <1>␊WARC-Segment-Number: 1",
                "application/http",
                Arrays.copyOf(answer, 60));
        byte[] second = record(
                "WARC-Type: continuation␊WARC-Target-URI: u␊WARC-Record-ID: <2>␊WARC-Segment-Origin-ID: <1>"
                        + "␊WARC-Segment-Number: 2␊WARC-Segment-Total-Length: " + answer.length,
                "",
                Arrays.copyOfRange(answer, 60, answer.length));
        assertThat(read(first, LAST, second)).containsExactly("last: The last page.", "u: " + TALKS);
        assertThat(read(first, LAST))
                .containsExactly("last: The last page.", "u failed: a segmented page without its last segment");
    }

    @Test
    void pagesThatTheCrawlerHasCutOffAreTold() throws IOException {
        byte[] page = record(
                "WARC-Type: resource␊WARC-Target-URI: http://a.example/␊WARC-Truncated: length",
                "text/html",
                page(TALKS));
        try (WarcDocuments documents = open(new ByteArrayInputStream(concat(page, LAST)))) {
            assertThat(texts(documents)).containsExactly("http://a.example/: " + TALKS, "last: The last page.");
            assertThat(documents.notices.lines())
                    .containsExactly("http://a.example/: a page cut off by the crawler; the remaining part was read");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Transfer-Encoding: chunked                     | 4␊The ␊c␊talks go on.␊0␊␊                     | false
        Transfer-Encoding: chunked                     | 00000004␊The ␊0000000C␊talks go on.␊00000000␊ | false
        Transfer-Encoding: chunked                     | 0000000000000010 ;a=b␊The talks go on.␊0␊A: b␊ | false
        Transfer-Encoding: chunked␊Content-Length: 99  | The talks go on.                              | false
        Transfer-Encoding: chunked                     | 10␊The talks go on.␊                          | true
        Transfer-Encoding: chunked                     | 00000010␊The talks go on.␊0000                | true
        Content-Length: 16                             | The talks go on.                              | false
        Content-Length: 9␊Content-Encoding: gzip       | The talks go on.                              | false
        Content-Length: unknown                        | The talks go on.                              | false
        Content-Length: 17                             | The talks go on.                              | true
        Content-Length: 99␊Content-Length: 99          | The talks go on.                              | true
        """)
    void theFramingOfABodyShowsWhetherItsDownloadBrokeOff(String fields, String body, boolean brokeOff)
            throws IOException {
        byte[] page = response(
                "u", "Content-Type: text/plain\r\n" + fields.replace("␊", "\r\n"), bytes(body.replace("␊", "\r\n")));
        try (WarcDocuments documents = open(new ByteArrayInputStream(page))) {
            assertThat(texts(documents)).containsExactly("u: " + TALKS);
            assertThat(documents.notices.lines())
                    .isEqualTo(
                            brokeOff
                                    ? List.of("u: a page whose download broke off; the part that arrived was read")
                                    : List.of());
        }
    }

    @Test
    void aChunkThatIsLongerThanItsSizeFails() throws IOException {
        assertThat(read(response("u", "Transfer-Encoding: chunked", bytes("9\r\n" + TALKS + "\r\n0\r\n\r\n"))))
                .containsExactly("u failed: a malformed chunk (no line end after its 9 bytes)");
    }

    /** Else a crawl of first segments would fill the memory. */
    @Test
    void pagesThatWaitForTheirLastSegmentHoldNoMoreThanARecordMay() throws IOException {
        byte[][] records = new byte[10][];
        for (int i = 0; i < records.length; i++) {
            String fields = "WARC-Type: resource␊WARC-Target-URI: u" + i + "␊WARC-Segment-Number: 1␊WARC-Record-ID: <";
            records[i] = record(fields + i + ">", "text/html", new byte[6_000]);
        }
        ReadSettings small = ReadSettings.DEFAULT.withLargestRecord(20_000);
        InputStream in = new ByteArrayInputStream(concat(concat(records), LAST));
        try (WarcDocuments documents = new WarcDocuments(in, new FolderFiles.Entry("c.warc", ""), small)) {
            List<String> texts = texts(documents);
            assertThat(texts).hasSize(11);
            assertThat(texts.indexOf("last: The last page."))
                    .as("nine pages were given up before")
                    .isEqualTo(9);
        }
    }

    @Test
    void aWrongLengthEndsTheFileAtItsPage() throws IOException {
        String text = new String(response("u", "Content-Type: text/html", page(TALKS)), StandardCharsets.UTF_8);
        for (String wrong : new String[] {"1", "120", "100000", "9999999999999", "-3", "many", ""}) {
            byte[] lying = bytes(text.replaceFirst("Content-Length: \\d+", "Content-Length: " + wrong));
            assertThat(read(LAST, lying, LAST))
                    .as(wrong)
                    .satisfiesExactly(
                            first -> assertThat(first).isEqualTo("last: The last page."),
                            second -> assertThat(second).matches("u failed: (cut off .*|.* length .*" + UNREAD + ")"));
        }
    }

    /** The page has a blank line, which looks like the end of a record. A length may be off by whitespace. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPageWithAWrongLengthIsNeverReadInPart(boolean isArc) throws IOException {
        String block = "HTTP/1.1 200 OK\r\n\r\n<html><p>One.</p>\r\n\r\n<p>Two.</p></html>";
        String gap = isArc ? "\n" : "\r\n\r\n";
        IntFunction<String> record = length -> (isArc
                        ? "http://a.example/ 192.0.2.1 20260101000000 text/html " + length + "\n"
                        : "WARC/1.0\r\nWARC-Target-URI: http://a.example/\r\nContent-Length: " + length + gap)
                + block
                + gap;
        String intact = record.apply(block.length());
        String page = read(bytes(intact)).get(0);
        assertThat(page).contains("One.", "Two.");
        for (int length = 1; length < block.length() + intact.length() - gap.length(); length++) {
            List<String> texts = read(bytes(intact + record.apply(length) + intact));
            if (length >= block.length() && length <= block.length() + gap.length()) {
                assertThat(texts).as("length %d", length).containsExactly(page, page, page);
            } else {
                assertThat(texts).as("length %d", length).hasSize(2).startsWith(page);
                assertThat(texts.get(1)).contains(" failed: ", "a wrong length", UNREAD);
            }
        }
    }

    @Test
    void arcRecordsNeedNoLineBreakBetweenThem() throws IOException {
        byte[] first = arc("http://a.example/", 0);
        byte[] second = arc("https://b.example/", 0);
        String[] pages = {"http://a.example/: " + TALKS, "https://b.example/: " + TALKS};
        assertThat(read(first, second)).containsExactly(pages);
        assertThat(readMembers(first, second)).containsExactly(pages);
        for (int error = -40; error < 40; error++) {
            if (error != 0) {
                assertThat(read(arc("http://a.example/", error), second))
                        .as("off by %d", error)
                        .singleElement()
                        .asString()
                        .contains(" failed: ", "a wrong length");
            }
        }
    }

    @Test
    void anArcUrlMayContainSpaces() throws IOException {
        byte[] page = concat(arc("http://a.example/", 0), bytes("\n"));
        assertThat(read(page, arc("http://a.example/b c d", 0), bytes("\n"), page))
                .containsExactly(
                        "http://a.example/: " + TALKS,
                        "http://a.example/b%20c%20d: " + TALKS,
                        "http://a.example/: " + TALKS);
    }

    @Test
    void anArcHeaderThatIsCutOffDoesNotCostThePageBeforeIt() throws IOException {
        List<String> texts = read(arc("http://a.example/", 0), bytes("\nhttp://b.example/ 192."));
        assertThat(texts).hasSize(2).startsWith("http://a.example/: " + TALKS);
        assertThat(texts.get(1)).contains(" failed: ", "no valid record header");
    }

    @Test
    void aGzipMemberConfirmsTheRecordThatFillsIt() throws IOException {
        byte[] junk = bytes("garbage\r\n");
        String page = "last: The last page.";
        assertThat(readMembers(LAST, LAST, junk, LAST))
                .containsExactly(page, page, "c failed: no valid record header at byte " + 2 * LAST.length + UNREAD);
        assertThat(readMembers(arc("http://a.example/", 0), junk)).hasSize(2).startsWith("http://a.example/: " + TALKS);
        assertThat(readMembers(arc("http://a.example/", -9), junk))
                .singleElement()
                .asString()
                .contains(" failed: ", "a wrong length");
        // Members of a fixed size end anywhere, also inside a page.
        assertThat(readMembers(concat(LAST, LAST), junk).get(1)).contains(" failed: ", "a wrong length");
    }

    @Test
    void laterDamageToTheCompressionDoesNotConfirmAWrongLength() throws IOException {
        String text = new String(LAST, StandardCharsets.UTF_8);
        byte[] lying = gzip(bytes(text.replaceFirst("Content-Length: \\d+", "Content-Length: 70")));
        InputStream crawl = new ByteArrayInputStream(concat(lying, Arrays.copyOf(gzip(LAST), 30)));
        try (WarcDocuments documents = open(Decompression.open(crawl, "c.warc.gz", 200))) {
            assertThat(texts(documents)).singleElement().asString().contains("failed: a wrong length");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "WARC/1.0\r\nContent-Length: 26\r\n\r\n%s\r\n\r\nWARC/",
                "http://a.example/ 192.0.2.1 20260101000000 text/html 26\n%s\nhttp://b.example/ 192.0.2.1 20260101000000 text/html 26\n"
            })
    void aPageIsReturnedOnceTheNextRecordBegins(String start) throws IOException {
        InputStream silent = new InputStream() {
            @Override
            public int read() {
                throw new AssertionError("waited for the next page");
            }

            @Override
            public int read(byte[] into, int from, int length) {
                return read();
            }
        };
        byte[] arrived = bytes(start.replace("%s", "HTTP/1.1 200 OK\n\n<html>One"));
        try (WarcDocuments documents = open(new SequenceInputStream(new ByteArrayInputStream(arrived), silent))) {
            assertThat(documents.next()).isInstanceOf(InputDocument.Text.class);
        }
    }

    @Test
    void aMalformedHeaderEndsTheFileWithItsOffset() throws IOException {
        String failure = "c failed: no valid record header at byte " + LAST.length + UNREAD;
        for (String header : List.of(
                "WARC/1.0\r\nWARC-Type response\r\n",
                "WARC/1.0\r\nX: " + "x".repeat(2 << 20) + "\r\nContent-Length: 0\r\n\r\n")) {
            assertThat(read(LAST, bytes(header), LAST)).containsExactly("last: The last page.", failure);
        }
        assertThat(read(LAST, Arrays.copyOf(LAST, 20))).containsExactly("last: The last page.", failure);
    }

    @Test
    void damageInASkippedRecordIsReported() throws IOException {
        byte[] log = record("WARC-Type: resource␊WARC-Target-URI: metadata://log", "text/plain", bytes(TALKS));
        assertThat(read(Arrays.copyOf(log, log.length - 10)))
                .singleElement()
                .asString()
                .contains("cut off (10 of 16 promised bytes)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\n",
                "\n\n",
                "\n\n\n\n",
                "\r\n",
                "\r\n\r\n\r\n\n",
                "\r\n\r\n\0\0\0",
                "\r\n\r\n\032",
                "\r\n\r\n\uFEFF"
            })
    void everyPageIsReadOnceWhateverSeparatesTheRecords(String separator) throws IOException {
        byte[] page = concat(Arrays.copyOf(LAST, LAST.length - 4), bytes(separator));
        assertThat(read(page, page)).containsExactly("last: The last page.", "last: The last page.");
    }

    @Test
    void sloppyHeadersAreRead() throws IOException {
        byte[] page = response("u", "Content-Type: text/html", page(TALKS));
        String text = new String(page, StandardCharsets.UTF_8);
        assertThat(read(bytes(text.replace("WARC-Target-URI: u\r\n", "")), LAST))
                .containsExactly("c: " + TALKS, "last: The last page.");
        assertThat(read(bytes(text.replace("WARC-Type: response\r\n", "WARC-Type: response\n".repeat(2)))))
                .containsExactly("u: " + TALKS);
        assertThat(read(bytes("\0\0"), page, new byte[600], LAST, new byte[5000]))
                .containsExactly("u: " + TALKS, "last: The last page.");
    }

    @Test
    void aResponseWithoutAStatusFailsAlone() throws IOException {
        byte[] bad = record("WARC-Type: response␊WARC-Target-URI: u", "", bytes("HTTP/1.1 OK\r\n\r\n"));
        assertThat(read(bad, LAST))
                .containsExactly("u failed: no status (expected a line such as HTTP/1.1 200)", "last: The last page.");
    }

    @Test
    void aBodyThatIsCutOffIsAFailure() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(packed)) {
            out.write(page(TALKS.repeat(50)));
        }
        String fields = "Content-Type: text/html\r\nContent-Encoding: deflate";
        byte[] cut = Arrays.copyOf(packed.toByteArray(), packed.size() / 2);
        byte[] chunk = concat(bytes("100\r\n"), page(TALKS));
        assertThat(read(
                        response("a", fields, cut),
                        response("b", fields, packed.toByteArray()),
                        response("c", "Content-Type: text/html\r\nTransfer-Encoding: chunked", chunk),
                        LAST))
                .satisfiesExactly(
                        a -> assertThat(a).startsWith("a failed: truncated data (after "),
                        b -> assertThat(b).startsWith("b: " + TALKS),
                        c -> assertThat(c).startsWith("c failed: truncated body ("),
                        last -> assertThat(last).isEqualTo("last: The last page."));
    }

    @Test
    void aDamagedMemberIsNeverMisreadAndCostsNoEarlierPage() throws IOException {
        String first = "a: " + TALKS;
        byte[] intact = gzip(response("a", "Content-Type: text/html", page(TALKS)));
        byte[] member = gzip(LAST);
        for (int at = 0; at < member.length; at++) {
            byte[] damaged = member.clone();
            damaged[at] ^= (byte) 0xFF;
            InputStream crawl = new ByteArrayInputStream(concat(intact, damaged, intact));
            try (WarcDocuments documents = open(Decompression.open(crawl, "c.warc.gz", 200))) {
                assertThat(String.join("|", texts(documents)))
                        .as("damage at byte %d", at)
                        .satisfiesAnyOf(
                                all -> assertThat(all).isEqualTo(first + "|last: The last page.|" + first),
                                all -> assertThat(all).matches("(?s)" + first + "\\|[^|]* failed: [^|]*"));
            }
        }
    }

    @Test
    void interimResponsesCrawlerLogsAndLargeMediaAreSkipped() throws IOException {
        byte[] crawl = concat(
                record("WARC-Type: resource␊WARC-Target-URI: <metadata://wget/log>", "text/plain", new byte[0]),
                response("video", "Content-Type: video/mp4", new byte[5000]),
                record(
                        "WARC-Type: response␊WARC-Target-URI: u",
                        "application/http",
                        concat(
                                bytes("HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\nHTTP/1.1 200 OK\r\n\r\n"),
                                page("Story."))));
        try (WarcDocuments documents = new WarcDocuments(
                new ByteArrayInputStream(crawl),
                new FolderFiles.Entry("c.warc", ""),
                ReadSettings.DEFAULT.withLargestRecord(1000))) {
            assertThat(texts(documents)).containsExactly("u: Story.");
        }
    }

    @Test
    void aTruncatedBodyIsReadAsFarAsItGoes() throws IOException {
        for (int words : new int[] {30, 3000}) {
            byte[] body = gzip(page("Story " + IntStream.range(0, words).boxed().toList()));
            byte[] block = concat(
                    bytes("HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\nTransfer-Encoding: chunked\r\n\r\nffff\r\n"),
                    Arrays.copyOf(body, body.length - 30));
            assertThat(read(record(
                            "WARC-Type: response␊WARC-Truncated: length␊WARC-Target-URI: u",
                            "application/http",
                            block)))
                    .singleElement()
                    .asString()
                    .startsWith("u: Story [0, 1");
        }
    }

    @Test
    void aLineOfWhitespaceEndsTheHttpHeader() throws IOException {
        byte[] answer =
                bytes("HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n \r\n<html><p>First.</p>\n\n<p>Second.</p>");
        assertThat(read(record("WARC-Type: response␊WARC-Target-URI: u", "application/http", answer)))
                .singleElement()
                .asString()
                .contains("First.", "Second.");
    }

    @Test
    void thePageBeforeATruncatedZstdFrameIsRead() throws IOException {
        assumeZstd();
        byte[] frame = Zstd.compress(LAST);
        byte[] file = concat(frame, Arrays.copyOf(frame, frame.length / 2));
        try (WarcDocuments documents = open(Decompression.open(new ByteArrayInputStream(file), "c.warc.zst", 100))) {
            List<String> texts = texts(documents);
            assertThat(texts).hasSize(2).startsWith("last: The last page.");
            assertThat(texts.get(1)).contains("truncated", UNREAD);
        }
    }

    private static WarcDocuments open(InputStream in) throws IOException {
        ReadSettings usual = ReadSettings.DEFAULT;
        return new WarcDocuments(in, new FolderFiles.Entry("c.warc", ""), usual);
    }

    private static List<String> read(byte[]... records) throws IOException {
        try (WarcDocuments documents = open(new ByteArrayInputStream(concat(records)))) {
            return texts(documents);
        }
    }

    private static List<String> texts(WarcDocuments documents) throws IOException {
        List<String> texts = new ArrayList<>();
        for (InputDocument document = documents.next(); document != null; document = documents.next()) {
            texts.add(
                    document instanceof InputDocument.Text text
                            ? text.id() + ": " + text.article().text().strip()
                            : document.id() + " failed: "
                                    + ((InputDocument.Failed) document).reason().replaceFirst("^c.warc: [^:]*: ", ""));
        }
        return texts;
    }

    /** Reads a crawl with one gzip member per part. */
    private static List<String> readMembers(byte[]... parts) throws IOException {
        ByteArrayOutputStream crawl = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            crawl.write(gzip(part));
        }
        try (WarcDocuments documents =
                open(Decompression.open(new ByteArrayInputStream(crawl.toByteArray()), "c.gz", 200))) {
            return texts(documents);
        }
    }

    /** Returns an ARC record without a final line break, whose length is off by {@code error}. */
    private static byte[] arc(String url, int error) {
        String block = "HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n\r\n<html><p>" + TALKS + "</p></html>";
        return bytes(url + " 192.0.2.1 20260101000000 text/html " + (block.length() + error) + "\n" + block);
    }

    private static byte[] page(String text) {
        return bytes("<html><body><p>" + text + "</p></body></html>");
    }

    private static byte[] response(String address, String fields, byte[] body) {
        return record(
                "WARC-Type: response␊WARC-Target-URI: " + address,
                "application/http; msgtype=response",
                concat(bytes("HTTP/1.1 200 OK\r\n" + fields + "\r\n\r\n"), body));
    }

    private static byte[] record(String fields, String type, byte[] block) {
        String header = "WARC/1.0\r\n" + fields.replace("␊", "\r\n") + "\r\nWARC-Date: 2026-01-01T00:00:00Z\r\n"
                + (type.isEmpty() ? "" : "Content-Type: " + type + "\r\n") + "Content-Length: " + block.length
                + "\r\n\r\n";
        return concat(bytes(header), block, bytes("\r\n\r\n"));
    }

    private static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(bytes);
        }
        return packed.toByteArray();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] concat(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }
}
