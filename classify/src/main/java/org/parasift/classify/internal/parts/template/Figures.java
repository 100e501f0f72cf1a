package org.parasift.classify.internal.parts.template;

import java.util.regex.Pattern;

/** Finds the data in a line. Lines of a daily report match each other, because all numbers count as equal. */
final class Figures {
    /** Matches numeric dates, and years with the day before or after them. A year alone may be a count. */
    private static final Pattern DATE = Pattern.compile("(?U)(?<!\\d)(\\d{1,4}([-./])\\d\\d?\\2\\d{2,4}"
            + "|\\d\\d?\\D{1,16}(19|20)\\d\\d(?!\\d)|\\d{4}[年년] ?\\d\\d?[月월] ?\\d\\d?)");

    private static final Pattern TIME = Pattern.compile("(?U)\\d\\d?(:\\d\\d)+");

    private Figures() {}

    /** Returns the digits of a line, apart from those of a date and its time. A time alone is data, as in a timetable. */
    static String of(String line) {
        if (line.codePoints().noneMatch(Character::isDigit)) {
            return "";
        }
        String undated = DATE.matcher(line).replaceAll("");
        String data =
                undated.length() == line.length() ? line : TIME.matcher(undated).replaceAll("");
        StringBuilder digits = new StringBuilder();
        data.codePoints().filter(Character::isDigit).forEach(digits::appendCodePoint);
        return digits.toString();
    }
}
