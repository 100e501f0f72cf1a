package org.parasift.io.internal.read;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.io.document.ReadOptions;
import org.parasift.train.io.DamagedException;
import org.parasift.train.io.Decompression;

/** An HTTP response as a crawler stored it; {@link #content} is its decoded body. */
@SuppressWarnings("ArrayRecordComponent") // responses are not compared
record HttpResponse(int status, Map<String, String> fields, byte[] body) {
    private static final Pattern STATUS = Pattern.compile("HTTP\\S* +(\\d{3})\\b.*");

    private static final Pattern INTERIM = Pattern.compile("HTTP\\S* +1(?!01)\\d\\d\\b.*");

    /** Returns whether the bytes begin like a response. */
    static boolean isAnswer(byte[] block) {
        return new String(block, 0, Math.min(4, block.length), StandardCharsets.ISO_8859_1).equals("HTTP");
    }

    /** Parses a response, skipping malformed header lines. */
    static HttpResponse parse(byte[] block) throws IOException {
        int start = 0;
        // Interim responses, such as 103 Early Hints, are headers without a body (RFC 9110, section 15.2).
        while (INTERIM.matcher(line(block, start, lineEnd(block, start))).matches()) {
            int end = start;
            while (!line(block, end, lineEnd(block, end)).isEmpty()) {
                end = lineEnd(block, end);
            }
            if (lineEnd(block, end) == block.length) {
                break;
            }
            start = lineEnd(block, end);
        }
        int next = lineEnd(block, start);
        Matcher status = STATUS.matcher(line(block, start, next));
        if (!status.matches()) {
            throw new IOException("no status (expected a line such as HTTP/1.1 200)");
        }
        Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        while (next < block.length) {
            int end = lineEnd(block, next);
            String line = line(block, next, end);
            next = end;
            if (line.isEmpty()) {
                break;
            }
            int colon = line.indexOf(':');
            if (colon > 0) {
                String value = line.substring(colon + 1).strip();
                fields.merge(line.substring(0, colon).strip(), value, (one, other) -> one + ", " + other);
            }
        }
        return new HttpResponse(
                Integer.parseInt(status.group(1)), fields, Arrays.copyOfRange(block, next, block.length));
    }

    private static int lineEnd(byte[] block, int from) {
        int end = from;
        while (end < block.length && block[end] != '\n') {
            end++;
        }
        return Math.min(block.length, end + 1);
    }

    private static String line(byte[] block, int from, int to) {
        return new String(block, from, to - from, StandardCharsets.ISO_8859_1).stripTrailing();
    }

    /** Returns a header field by case-insensitive name, or an empty string. Repeated fields are joined with commas. */
    String field(String name) {
        return fields.getOrDefault(name, "");
    }

    /** Returns the decoded body. Throws {@link IOException} if it is damaged, truncated or too large. */
    byte[] content(ReadOptions options, boolean truncated) throws IOException {
        boolean chunked = field("Transfer-Encoding").toLowerCase(Locale.ROOT).contains("chunked");
        byte[] sent = chunked ? joined(body, truncated) : body;
        if (sent.length == 0) {
            return sent;
        }
        try (InputStream in = Decompression.openBody(sent, field("Content-Encoding"), options.largestRatio())) {
            return DocumentReader.readAll(truncated ? untilDamage(in) : in, options);
        }
    }

    /** Ends a stream where decompression fails, provided that something was read. */
    private static InputStream untilDamage(InputStream body) {
        return new FilterInputStream(body) {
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

    /** Joins the chunks of a body, unless the crawler has already done so. */
    private static byte[] joined(byte[] chunks, boolean truncated) throws IOException {
        ByteArrayOutputStream joined = new ByteArrayOutputStream(chunks.length);
        int next = 0;
        while (next < chunks.length) {
            int end = lineEnd(chunks, next);
            String size = line(chunks, next, end).replaceFirst(";.*", "").strip();
            if (!size.matches("[0-9a-fA-F]{1,7}")) {
                if (next == 0) {
                    return chunks;
                }
                throw new IOException("a malformed chunk (size '" + size + "')");
            }
            int length = Integer.parseInt(size, 16);
            if (length == 0) {
                return joined.toByteArray();
            }
            if (length > chunks.length - end && !truncated) {
                throw new EOFException(
                        "truncated body (" + (chunks.length - end) + " bytes of a chunk of " + length + ")");
            }
            length = Math.min(length, chunks.length - end);
            joined.write(chunks, end, length);
            next = lineEnd(chunks, end + length);
        }
        return joined.toByteArray();
    }
}
