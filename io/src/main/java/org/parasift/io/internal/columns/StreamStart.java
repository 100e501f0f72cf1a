package org.parasift.io.internal.columns;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.io.internal.stream.LookAhead;

/** Holds the start of a stream for examination. It waits for the first record, and takes only what has arrived after it. */
final class StreamStart {
    private static final Pattern JSON = Pattern.compile("(?:\u00EF\u00BB\u00BF)?\\s*+[\\[{]");

    private StreamStart() {}

    /**
     * Returns the whole stream, with its start as the {@linkplain LookAhead#head head}.
     *
     * @param mayHaveHeader false if the first line is known to be a record
     */
    static LookAhead of(InputStream in, boolean mayHaveHeader) {
        return new LookAhead(in, TableSource.HEAD, head -> isWaiting(in) && hasRecord(head, mayHaveHeader));
    }

    private static boolean isWaiting(InputStream in) {
        try {
            return in.available() == 0;
        } catch (IOException e) {
            return true; // the next read reports it
        }
    }

    private static boolean hasRecord(byte[] head, boolean mayHaveHeader) {
        if (TableSource.isBinary(head)) {
            return false;
        }
        String start = new String(head, StandardCharsets.ISO_8859_1);
        int lineEnd = start.indexOf('\n');
        if (!mayHaveHeader || JSON.matcher(start).lookingAt()) {
            return lineEnd >= 0 || start.stripTrailing().endsWith("}") || isOpaque(head, start);
        }
        return start.indexOf('\n', lineEnd + 1) >= 0 || isOpaque(head, start);
    }

    /** Returns whether line feeds do not show where records end, as in compressed data and UTF-16. */
    private static boolean isOpaque(byte[] head, String start) {
        return Decompression.isCompressed(head) || start.indexOf(0) >= 0 || start.endsWith("\r");
    }
}
