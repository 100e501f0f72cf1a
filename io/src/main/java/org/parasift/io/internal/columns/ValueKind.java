package org.parasift.io.internal.columns;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a cell looks like. */
enum ValueKind {
    INTEGER,
    FRACTION,
    /** A date, a time, a URL or an e-mail address. */
    REFERENCE,
    /** A list or a dictionary. */
    STRUCTURE,
    WORDS;

    private static final Pattern WHOLE = Pattern.compile("[-+]?\\d++(?:[.,]0++)?");
    private static final Pattern DECIMAL = Pattern.compile("[-+]?\\d*+[.,]\\d++(?:[eE][-+]?\\d++)?%?");
    private static final Pattern ADDRESS = Pattern.compile("(?:https?://|www\\.)\\S++|[\\w.+-]++@[\\w-]++\\.[\\w.]++");
    private static final Pattern OPENING = Pattern.compile("[\\[{]\\s*+(?:[\\[\\]{}\"']|-?\\d++[,\\]])");
    private static final Pattern NUMERIC_DATE = Pattern.compile(
            "(?:\\d{4}[-/.]\\d\\d?[-/.]\\d\\d?|\\d\\d?[-/.]\\d\\d?[-/.]\\d{2,4}|\\d\\d?:\\d\\d)[-+\\d:., A-Z]*+");

    /** Matches {@code 3 May 2020}, {@code May 3, 2020} and {@code Sun May 03 10:00:00 UTC 2020}. */
    private static final Pattern WRITTEN_DATE = Pattern.compile(
            "(?:\\p{L}{3,9},? )?(?:\\d\\d?\\.?[- ]\\p{L}{3,9}\\.?|\\p{L}{3,9}\\.? \\d\\d?),?[- ]\\d\\d[-+\\d:., A-Z]*+");

    /** Matches {@code doc7}, {@code page_a}, {@code talks-resume-today}, {@code talks.txt} and {@code dQxWmbZe}. */
    private static final Pattern CODE =
            Pattern.compile("(?=.*[\\d_]|(?>.*?\\w-\\w){2}|.*\\w\\.[a-z]{2,4}$|(?>.*?[a-z][A-Z]){3})[!-~]++");

    /** Returns whether {@link #WORDS} are an id rather than a text. */
    static boolean isCode(String value) {
        return value.indexOf(' ') < 0 && CODE.matcher(value).matches();
    }

    /** Classifies a value without surrounding whitespace. */
    static ValueKind of(String value) {
        if (WHOLE.matcher(value).matches()) {
            return INTEGER;
        }
        if (DECIMAL.matcher(value).matches()) {
            return FRACTION;
        }
        if (Stream.of(ADDRESS, NUMERIC_DATE, WRITTEN_DATE)
                .anyMatch(form -> form.matcher(value).matches())) {
            return REFERENCE;
        }
        return OPENING.matcher(value).lookingAt() ? STRUCTURE : WORDS;
    }
}
