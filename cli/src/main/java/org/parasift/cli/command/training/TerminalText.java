package org.parasift.cli.command.training;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Measures, shortens and wraps text by the columns that it takes on a terminal. */
final class TerminalText {
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\u2028\\u2029\\u202a-\\u202e\\u2066-\\u2069]");

    /** The places to break a line, the best first. */
    private static final List<Pattern> BREAKS = List.of(Pattern.compile("(?<=[.;]) "), Pattern.compile("(?<=[.;,]) "));

    /** The first and last code point of each block of double width: East Asian scripts and emoji. */
    private static final int[][] WIDE = {
        {0x1100, 0x115f}, {0x2e80, 0xa4cf}, {0xac00, 0xd7a3}, {0xf900, 0xfaff},
        {0xfe30, 0xfe6f}, {0xff00, 0xff60}, {0x1f300, 0x1faff}, {0x20000, 0x3ffff}
    };

    private TerminalText() {}

    /** Escapes the characters that a terminal would obey, such as line breaks. */
    static String visible(String text) {
        return CONTROL.matcher(text)
                .replaceAll(control -> String.format(
                        Locale.ROOT, "\\\\u%04x", (int) control.group().charAt(0)));
    }

    static int width(String text) {
        return text.codePoints().map(TerminalText::width).sum();
    }

    private static int width(int codePoint) {
        for (int[] block : WIDE) {
            if (codePoint >= block[0] && codePoint <= block[1]) {
                return 2;
            }
        }
        return 1;
    }

    /** Returns the visible text, or as much of it as fits before an ellipsis. */
    static String cut(String text, int columns) {
        String shown = visible(text);
        if (width(shown) <= columns) {
            return shown;
        }
        int end = 0;
        for (int used = width(shown.codePointAt(0)); used < columns; used += width(shown.codePointAt(end))) {
            end = shown.offsetByCodePoints(end, 1);
        }
        return shown.substring(0, end).stripTrailing() + "…";
    }

    /** Like {@link #cut}, but keeps the end too, which is often all that distinguishes long names. */
    static String cutMiddle(String text, int columns) {
        String shown = visible(text);
        if (width(shown) <= columns) {
            return shown;
        }
        int start = shown.length();
        while (width(shown.substring(start)) < columns / 3) {
            start = shown.offsetByCodePoints(start, -1);
        }
        String end = shown.substring(start);
        return cut(shown, columns - width(end)) + end;
    }

    /** Joins as many of the first items as fit. */
    static String first(List<String> items, String separator, int columns) {
        String line = items.isEmpty() ? "" : cut(items.getFirst(), columns);
        for (String item : items.stream().skip(1).toList()) {
            String longer = line + separator + visible(item);
            if (width(longer) > columns) {
                break;
            }
            line = longer;
        }
        return line;
    }

    /** Breaks visible text between its clauses, unless breaking between any words saves a line. A word is never broken. */
    static List<String> wrap(String text, int columns) {
        String shown = visible(text);
        List<String> byWords = fill(shown.split(" "), columns);
        return BREAKS.stream()
                .map(place -> fill(place.split(shown), columns))
                .filter(lines -> lines.size() <= byWords.size())
                .filter(lines -> lines.stream().allMatch(line -> width(line) <= columns))
                .findFirst()
                .orElse(byWords);
    }

    private static List<String> fill(String[] pieces, int columns) {
        List<String> lines = new ArrayList<>();
        for (String piece : pieces) {
            if (!lines.isEmpty() && width(lines.getLast()) + 1 + width(piece) <= columns) {
                lines.add(lines.removeLast() + " " + piece);
            } else {
                lines.add(piece);
            }
        }
        return lines;
    }
}
