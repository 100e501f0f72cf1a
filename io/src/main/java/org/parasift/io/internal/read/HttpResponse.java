package org.parasift.io.internal.read;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.netpreserve.jwarc.HttpParser;
import org.netpreserve.jwarc.MessageHeaders;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.stream.BulkFilter;
import org.parasift.io.internal.stream.DamagedException;
import org.parasift.io.internal.stream.Decompression;

/**
 * An HTTP response as a crawler stored it; {@link #content} is its decoded body. {@link Decompression} decodes it,
 * because the {@code Content-Encoding} of a stored response is often wrong, and the ratio limit must apply.
 */
@SuppressWarnings("ArrayRecordComponent") // responses are not compared
record HttpResponse(int status, MessageHeaders header, byte[] body) {
    /** A chunk size, which may be padded with zeros and followed by extensions (RFC 9112, section 7.1). */
    private static final Pattern CHUNK_SIZE = Pattern.compile("(?s)\\s*+0*(\\p{XDigit}{1,7})\\s*+(?:;.*)?");

    /** A body, and whether it ends before the end that the server announced. */
    record Content(byte[] bytes, boolean brokeOff) {}

    /** Returns whether the bytes begin like a response. */
    static boolean isAnswer(byte[] block) {
        return new String(block, 0, Math.min(4, block.length), StandardCharsets.ISO_8859_1).equals("HTTP");
    }

    /** Parses a response, skipping malformed header lines. */
    static HttpResponse parse(byte[] block) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(block);
        while (true) {
            HttpParser parser = new HttpParser();
            parser.lenientResponse();
            parser.parse(nextHeader(in));
            int status = parser.status();
            if (parser.isError() || status < 100) {
                throw new ProblemException(Problem.of("no status", "a line such as HTTP/1.1 200"));
            }
            // Interim responses, such as 103 Early Hints, are headers without a body (RFC 9110, section 15.2).
            if (status / 100 != 1 || status == 101 || !in.hasRemaining()) {
                return new HttpResponse(
                        status, parser.headers(), Arrays.copyOfRange(block, in.position(), block.length));
            }
        }
    }

    /** Consumes a header. jwarc would take a last line of whitespace for a folded one, and read on into the body. */
    private static ByteBuffer nextHeader(ByteBuffer in) {
        StringBuilder header = new StringBuilder();
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            header.append(line).append("\r\n");
        }
        return ByteBuffer.wrap(header.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Returns a header field by case-insensitive name, or an empty string. Repeated fields are joined with commas. */
    String field(String name) {
        return String.join(", ", header.all(name));
    }

    /** Returns the decoded body. Throws {@link IOException} if it cannot be decoded or is too large. */
    Content content(ReadSettings options, boolean truncated) throws IOException {
        boolean chunked = field("Transfer-Encoding").toLowerCase(Locale.ROOT).contains("chunked");
        Content sent = chunked ? joined(body, truncated) : new Content(body, body.length < announcedLength());
        if (sent.bytes.length == 0) {
            return sent;
        }
        try (InputStream in = Decompression.openBody(sent.bytes, field("Content-Encoding"), options.largestRatio())) {
            return new Content(DocumentReader.readAll(truncated ? untilDamage(in) : in, options), sent.brokeOff);
        }
    }

    /** Returns the {@code Content-Length}, or 0 if there is no valid one. */
    private long announcedLength() {
        return header.first("Content-Length")
                .filter(length -> length.matches("0*\\d{1,18}"))
                .map(Long::parseLong)
                .orElse(0L);
    }

    /** Ends a stream where decompression fails, provided that something was read. */
    private static InputStream untilDamage(InputStream body) {
        return new BulkFilter(body) {
            private boolean begun;

            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                try {
                    int read =
                            in.read(into, from, Math.min(length, 256)); // a decoder discards the whole read that fails
                    begun = true;
                    return read;
                } catch (IOException e) {
                    if (begun && (e instanceof DamagedException || e.getCause() != null)) {
                        return -1;
                    }
                    throw e;
                }
            }
        };
    }

    /**
     * Joins the chunks of a body, unless the crawler has already done so. jwarc 0.37.0 leaves the chunk sizes in the
     * text, without an error, if lines end with bare line feeds or a size is wrong.
     */
    private static Content joined(byte[] chunks, boolean truncated) throws IOException {
        ByteArrayOutputStream joined = new ByteArrayOutputStream(chunks.length);
        ByteBuffer in = ByteBuffer.wrap(chunks);
        while (in.hasRemaining()) {
            String line = line(in);
            Matcher size = CHUNK_SIZE.matcher(line);
            if (!size.matches()) {
                if (joined.size() == 0) {
                    return new Content(chunks, false);
                }
                throw new ProblemException(Problem.of("a malformed chunk").because("size '" + line + "'"));
            }
            int length = Integer.parseInt(size.group(1), 16);
            if (length == 0) {
                // Without a line end, the zeros may be the start of a padded size.
                return new Content(joined.toByteArray(), chunks[in.position() - 1] == '0');
            }
            if (length > in.remaining() && !truncated) {
                throw new ProblemException(
                        Problem.of("truncated body").because(in.remaining() + " bytes of a chunk of " + length));
            }
            length = Math.min(length, in.remaining());
            joined.write(chunks, in.position(), length);
            if (!line(in.position(in.position() + length)).isEmpty()) {
                throw new ProblemException(
                        Problem.of("a malformed chunk").because("no line end after its " + length + " bytes"));
            }
        }
        return new Content(joined.toByteArray(), true);
    }

    /** Consumes a line and returns it without trailing whitespace. */
    @SuppressWarnings("ByteBufferBackingArray") // every buffer wraps a whole array
    private static String line(ByteBuffer in) {
        int from = in.position();
        while (in.hasRemaining() && in.get() != '\n') {}
        return new String(in.array(), from, in.position() - from, StandardCharsets.ISO_8859_1).stripTrailing();
    }
}
