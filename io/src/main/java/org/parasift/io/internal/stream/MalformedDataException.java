package org.parasift.io.internal.stream;

import java.util.Locale;
import java.util.regex.Pattern;

/** Reports unreadable data. The caller adds the file name to the message. */
public final class MalformedDataException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int LONGEST_VALUE = 80;
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    private final long line;

    /** Creates an exception for an unexpected value in a {@link #line()}. */
    public MalformedDataException(long line, String found, String expected) {
        super(found + " (expected " + expected + ")");
        this.line = line;
    }

    /** Creates an exception with a complete message about a {@link #line()}. */
    public MalformedDataException(long line, String message) {
        super(message);
        this.line = line;
    }

    /** {@return the line, counted from 1, or 0 if there is none} */
    public long line() {
        return line;
    }

    /** Quotes a value for a message, truncating it and making control characters visible. */
    public static String quote(String value) {
        String shown = value.length() > LONGEST_VALUE ? value.substring(0, LONGEST_VALUE) + "…" : value;
        String visible = CONTROL.matcher(shown)
                .replaceAll(c ->
                        String.format(Locale.ROOT, "\\\\u%04x", (int) c.group().charAt(0)));
        return "'" + visible + "'";
    }
}
