package org.parasift.io.internal.data;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs Jackson's streaming parser over the object or array at the start of a window, to locate records. The parser sees one char
 * per byte, so its offsets are byte offsets, and a record with malformed bytes can fail alone when it is decoded.
 */
final class JsonTokens implements Closeable {
    /** Precedes each object in a JSON text sequence (RFC 7464). */
    private static final byte RECORD_SEPARATOR = 0x1E;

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

    /** Whether the first line that follows and is not blank begins a record; null until the parser has received it. */
    private @Nullable Boolean isBeforeRecord;

    private boolean isAtLineStart;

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

    /**
     * Returns whether the unfinished value is written over several lines, as opposed to a line that is cut off. Jackson
     * cannot tell: after the line <code>{"text":</code>, it takes the next record for the value, and fails a line later.
     */
    boolean spansLines() {
        return isArray ? isPastFirstLine : Boolean.FALSE.equals(isBeforeRecord);
    }

    /**
     * Describes the parser's error, given the number of the line on which the value begins. It names the place of the last token,
     * because Jackson's column for a malformed number depends on how the input is buffered.
     */
    String describe(JsonProcessingException error, long firstLine) {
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
                if (!isArray && hasLineFeed && !spansLines()) {
                    return -1; // a line that is cut off must not make the next one oversized
                }
                overflow.drop(distance(position));
            }
            if (distance(position) == window.size() && (isAbandoned.getAsBoolean() || !window.fill())) {
                return -1;
            }
            int held = distance(position);
            int count = (int) Math.min(Math.min(length, window.size() - held) - 1, largest - held) + 1;
            isPastFirstLine = hasLineFeed;
            int copied = copyLine(window.bytes(), window.start() + held, into, offset, count);
            if (hasLineFeed && isBeforeRecord == null && !new String(into, offset, copied).isBlank()) {
                isBeforeRecord = isAtLineStart && into[offset] == '{';
            }
            isAtLineStart = into[offset + copied - 1] == '\n';
            hasLineFeed |= isAtLineStart;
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
