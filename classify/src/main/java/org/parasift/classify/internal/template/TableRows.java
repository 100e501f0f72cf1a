package org.parasift.classify.internal.template;

import java.util.regex.Pattern;
import org.parasift.text.Article;

/** Recognizes rows of data. They recur in daily reports, and match each other because all numbers count as equal. */
final class TableRows {
    private static final int MAX_CHARS = 100;

    /** Matches times, numeric dates, and years with the day before them. */
    private static final Pattern DATE_OR_TIME = Pattern.compile("\\d\\d?(:\\d\\d)+|\\d{1,4}([-./])\\d\\d?\\2\\d{2,4}"
            + "|(\\d\\d?\\D{1,16})?(?<!\\d)(19|20)\\d\\d(?!\\d)(年\\d\\d?月\\d\\d?)?");

    private TableRows() {}

    /** Returns whether a line is short, and has tab-separated cells or a number that is not part of a date or time. */
    static boolean hasFigures(String line) {
        return line.length() <= MAX_CHARS
                && (line.indexOf('\t') >= 0
                        || DATE_OR_TIME.matcher(line).replaceAll("").chars().anyMatch(Character::isDigit));
    }

    /** Returns whether both a line and one of its neighbours have figures. */
    static boolean isInTable(Article article, int index) {
        return hasFigures(article, index) && (hasFigures(article, index - 1) || hasFigures(article, index + 1));
    }

    private static boolean hasFigures(Article article, int index) {
        return index >= 0 && index < article.paragraphs().size() && hasFigures(article.text(index));
    }
}
