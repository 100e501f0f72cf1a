package org.parasift.train.io;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Data that cannot be read as it stands: what was found and what was expected. Whoever knows the file's name puts it before
 * the message.
 */
public final class MalformedDataException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int LONGEST_VALUE = 80;
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    private final long line;

    /** What was found, and what was expected; the line is counted from 1, and 0 if the trouble has none. */
    public MalformedDataException(long line, String found, String expected) {
        super(found + " (expected " + expected + ")");
        this.line = line;
    }

    /** Says what is wrong in words that hold what was expected already. */
    public MalformedDataException(long line, String message) {
        super(message);
        this.line = line;
    }

    /** The line, counted from 1; 0 if the trouble has none. */
    public long line() {
        return line;
    }

    /** A value between quotes, made fit for a message: control characters visible, long ones cut. */
    public static String quote(String value) {
        String shown = value.length() > LONGEST_VALUE ? value.substring(0, LONGEST_VALUE) + "…" : value;
        String visible = CONTROL.matcher(shown)
                .replaceAll(c ->
                        String.format(Locale.ROOT, "\\\\u%04x", (int) c.group().charAt(0)));
        return "'" + visible + "'";
    }
}
