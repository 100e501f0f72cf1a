package org.parasift.io.internal.problem;

import java.util.Locale;
import java.util.regex.Pattern;

/** Shows the user's values in messages. */
public final class Quoting {
    private static final int LONGEST_VALUE = 80;
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    private Quoting() {}

    /** Quotes a value, truncating it and making control characters visible. */
    public static String quote(String value) {
        return "'" + visible(value) + "'";
    }

    /** Does the same with double quotes, as for an argument in Java or Python. */
    public static String literal(String value) {
        return '"' + visible(value) + '"';
    }

    private static String visible(String value) {
        String shown = value.length() > LONGEST_VALUE ? value.substring(0, LONGEST_VALUE) + "…" : value;
        return CONTROL.matcher(shown)
                .replaceAll(c ->
                        String.format(Locale.ROOT, "\\\\u%04x", (int) c.group().charAt(0)));
    }
}
