package org.parasift.io.internal.objects;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.json.JsonSyntax;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.stream.ByteWindow;

/**
 * Runs Jackson's streaming parser over the object or array at the start of a window, to locate records. The parser sees one char
 * per byte, so its offsets are byte offsets, and a record with malformed bytes can fail alone when it is decoded.
 */
final class JsonTokens implements Closeable {
    /** Precedes each object in a JSON text sequence (RFC 7464). */
    private static final byte RECORD_SEPARATOR = 0x1E;

    /** A line of JSON Lines that is cut off can swallow the next line as a value, so the parser fails in the third at the latest. */
    private static final int MAX_BROKEN_LINES = 3;

    private final ByteWindow window;
    private final long largest;
    private final BooleanSupplier isAbandoned;
    private final Overflow overflow;
    private final boolean isArray;
    private final JsonParser parser;

    /** The stream offsets of the value, and of the first byte that the parser has not received. */
    private final long start;

    private long position;

    private boolean hasLineFeed;
    private boolean isPastFirstLine;

    /** The answer of {@link #spansLines}, once the bytes that gave it are gone. */
    private @Nullable Boolean spansLines;

    /** Removes this many bytes of an oversized record from the window. */
    interface Overflow {
        void drop(int count);
    }

    /**
     * Creates a parser.
     *
     * @param largest the number of bytes that the window may hold for one record
     * @param isAbandoned whether to stop instead of waiting for more input
     */
    JsonTokens(ByteWindow window, long largest, BooleanSupplier isAbandoned, Overflow overflow) throws IOException {
        this.window = window;
        this.largest = largest;
        this.isAbandoned = isAbandoned;
        this.overflow = overflow;
        this.isArray = window.bytes()[window.start()] == '[';
        this.start = window.offset(window.start());
        this.position = start;
        this.parser = JsonSyntax.skippingParser(new Lines(), isArray);
    }

    /** Returns whether a byte counts as whitespace between values. */
    static boolean isBlank(byte b) {
        return b == ' ' || b == '\t' || b == '\n' || b == '\r' || b == RECORD_SEPARATOR;
    }

    /** Returns the first token of the next value that is not an array, or null after the last closing bracket. */
    @Nullable
    JsonToken nextValue() throws IOException {
        JsonToken token;
        do {
            token = parser.nextToken();
        } while ((token == JsonToken.START_ARRAY || token == JsonToken.END_ARRAY)
                && !parser.getParsingContext().inRoot());
        return token == JsonToken.END_ARRAY ? null : token;
    }

    /** Returns the distance of the current token from the start of the window. */
    int tokenStart() {
        return distance(start + parser.currentTokenLocation().getCharOffset());
    }

    /** Skips the current value, and returns the distance of its end from the start of the window. */
    int skipValue() throws IOException {
        parser.skipChildren().finishToken();
        return distance(start + parser.currentLocation().getCharOffset());
    }

    private int distance(long offset) {
        return (int) Math.max(0, offset - window.offset(window.start()));
    }

    /** Returns whether the parser has read beyond the line on which the value begins. */
    boolean isPastFirstLine() {
        return isPastFirstLine;
    }

    /** Returns whether the unfinished value is written over several lines, as opposed to a line that is cut off. */
    boolean spansLines() {
        if (isArray) {
            return isPastFirstLine;
        }
        if (spansLines != null) {
            return spansLines;
        }
        List<String> lines = firstLines();
        // In {"text":␊{…}␊ the second line is the next record.
        if (lines.size() < 2 || lines.get(1).startsWith("{")) {
            return false;
        }
        // So it may be after an indent, a record separator, a byte order mark or a comment. It takes evidence to end
        // the file:
        // a field as in {␊ "id": x, an element as in {"replies": [␊ {…},␊ x, or more lines than a cut can explain.
        String second = lines.get(1).strip();
        boolean isElement = lines.size() > 2 && second.startsWith("{") && (second.endsWith(",") || second.equals("{"));
        return second.startsWith("\"") || isElement || lines.size() > MAX_BROKEN_LINES;
    }

    /** Returns whether the unfinished object spans lines and has its opening brace on a line of its own. */
    boolean isPrettyPrinted() {
        return spansLines() && firstLines().getFirst().strip().equals("{");
    }

    /** Returns the first lines that the parser has received, except for blank ones. */
    private List<String> firstLines() {
        return window.raw(window.start(), window.start() + distance(position))
                .lines()
                .filter(line -> !line.isBlank())
                .limit(MAX_BROKEN_LINES + 1)
                .toList();
    }

    /**
     * Describes the parser's error, given the number of the line on which the value begins. It names the place of the last token,
     * because Jackson's column for a malformed number depends on how the input is buffered.
     */
    Problem describe(JsonProcessingException error, long firstLine) {
        return JsonSyntax.describe(error, parser.currentTokenLocation(), firstLine);
    }

    @Override
    public void close() throws IOException {
        parser.close();
    }

    /** Gives the parser at most one line at a time, so that it never waits for the line after a record. */
    private final class Lines extends Reader {
        @Override
        public int read(char[] into, int offset, int length) throws IOException {
            if (distance(position) > largest) {
                spansLines = spansLines();
            }
            if (!isArray && hasLineFeed && Boolean.FALSE.equals(spansLines)) {
                return -1; // a line that is cut off must not make the next one oversized
            }
            if (distance(position) > largest) {
                overflow.drop(distance(position));
            }
            if (distance(position) == window.size() && (isAbandoned.getAsBoolean() || !window.fill())) {
                return -1;
            }
            int held = distance(position);
            int count = (int) Math.min(Math.min(length, window.size() - held) - 1, largest - held) + 1;
            isPastFirstLine = hasLineFeed;
            int copied = copyLine(window.bytes(), window.start() + held, into, offset, count);
            hasLineFeed |= into[offset + copied - 1] == '\n';
            position += copied;
            return copied;
        }

        /** Control characters are masked, because those in a string concern only its record. */
        private static int copyLine(byte[] bytes, int from, char[] into, int offset, int count) {
            for (int i = 0; i < count; i++) {
                byte b = bytes[from + i];
                if (b >= ' ') {
                    into[offset + i] = (char) b;
                } else if (b == '\n') {
                    into[offset + i] = '\n';
                    return i + 1;
                } else {
                    into[offset + i] = isBlank(b) ? ' ' : '\uFFFD';
                }
            }
            return count;
        }

        @Override
        public void close() {}
    }
}
