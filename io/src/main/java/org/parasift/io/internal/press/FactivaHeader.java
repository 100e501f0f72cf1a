package org.parasift.io.internal.press;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads the header of a Factiva article. Its lines have no labels, but a fixed order: section, headline, author, word
 * count, date, time and source. The section, author and time are optional.
 */
final class FactivaHeader {
    private static final Pattern WORD_COUNT = Pattern.compile("\\d[\\d,.' ]*+\\p{L}\\D{0,11}");
    private static final Pattern TIME = Pattern.compile("\\D{0,5}\\d\\d?[:.h時时시] ?\\d\\d.{0,15}");
    private static final Pattern BYLINE = Pattern.compile("(?:By|Von|Par|Por) \\p{Lu}");
    private static final int MAX_LINES_ABOVE_COUNT = 4;

    private FactivaHeader() {}

    /** Reads the lines below a known headline. */
    static Citation below(String title, List<String> lines) {
        int date = dateIndex(lines);
        int source = ExportLines.find(lines, date + 1, TIME.asMatchPredicate().negate());
        return new Citation(title, ExportLines.at(lines, source), ExportLines.at(lines, date));
    }

    /** Reads the lines of an article in plain text. Without field codes, the headline is the longest line above the word count. */
    static Citation inText(List<String> lines) {
        Citation coded = new Citation(field(lines, "HD"), field(lines, "SN"), field(lines, "PD"));
        if (!coded.source().isEmpty() && !coded.date().isEmpty()) {
            return coded;
        }
        int date = dateIndex(lines);
        if (date == lines.size()) {
            return Citation.NONE;
        }
        String title = lines.subList(Math.max(0, date - 1 - MAX_LINES_ABOVE_COUNT), date).stream()
                .filter(line -> !WORD_COUNT.matcher(line).matches()
                        && !BYLINE.matcher(line).lookingAt())
                .max(Comparator.comparingInt(String::length))
                .orElse("");
        return below(title, lines);
    }

    private static int dateIndex(List<String> lines) {
        for (int i = 1; i < lines.size(); i++) {
            if (WORD_COUNT.matcher(lines.get(i - 1)).matches() && PressDate.isDateLine(lines.get(i))) {
                return i;
            }
        }
        return ExportLines.find(
                lines,
                0,
                line -> PressDate.isDateLine(line) && PressDate.iso(line).isPresent());
    }

    /** Returns the value after a field code, or below it. */
    private static String field(List<String> lines, String code) {
        int index = ExportLines.find(lines, 0, line -> line.equals(code) || line.startsWith(code + " "));
        String line = ExportLines.at(lines, index);
        return line.length() > code.length() ? line.substring(code.length()) : ExportLines.at(lines, index + 1);
    }
}
