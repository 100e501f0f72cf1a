package org.parasift.io.internal.press;

import java.util.List;
import java.util.regex.Pattern;
import org.parasift.io.internal.press.article.Citation;
import org.parasift.io.internal.press.article.ExportLine;
import org.parasift.io.internal.press.article.ExportLines;
import org.parasift.io.internal.press.article.PressDate;

/**
 * Reads the header of a Factiva article. Its lines have no labels, but a fixed order: section, headline, author, word
 * count, date, time and source. The section, author and time are optional.
 */
final class FactivaHeader {
    static final Pattern WORD_COUNT = Pattern.compile("\\d[\\d,.'\\h]*+\\p{L}\\D{0,11}");

    /** A count with a known word for "words", unlike "12 killed". */
    static final Pattern NAMED_WORD_COUNT = Pattern.compile("(?iu)\\d[\\d,.'\\h]*+"
            + "(?:words?|wörter|mots|palabras|parole|palavras|woorden|ord|słów|слов[ао]?|語|字|단어)");

    static final Pattern TIME = Pattern.compile("\\D{0,5}\\d\\d?[:.h時时시]\\h?\\d\\d.{0,15}");

    static final int MAX_LINES_BELOW_DATE = 12;
    private static final int MAX_DATE_LENGTH = 40;

    private FactivaHeader() {}

    /** Returns whether a line counts words, with a date, a source and a copyright below it. */
    static boolean startsAt(List<ExportLine> lines, int index) {
        if (!lines.get(index).matches(NAMED_WORD_COUNT) || !isWordCount(lines, index)) {
            return false;
        }
        List<String> header =
                ExportLine.texts(lines.subList(index, Math.min(lines.size(), index + MAX_LINES_BELOW_DATE)));
        return isSource(ExportLines.at(header, sourceIndex(header, 1)))
                && header.stream().anyMatch(ExportLines::isCopyright);
    }

    static boolean isSource(String line) {
        return !ExportLines.isStatement(line) && !ExportLines.isNotice(line);
    }

    static boolean isWordCount(List<ExportLine> lines, int index) {
        return index + 1 < lines.size() && lines.get(index).matches(WORD_COUNT) && isDate(lines.get(index + 1));
    }

    static boolean isDate(ExportLine line) {
        String text = line.text();
        return text.length() <= MAX_DATE_LENGTH && PressDate.isDateLine(text) && !ExportLines.isSentence(text);
    }

    /** Reads the lines below a known headline. */
    static Citation below(String title, List<String> lines) {
        int date = dateIndex(lines);
        return new Citation(title, ExportLines.at(lines, sourceIndex(lines, date)), ExportLines.at(lines, date));
    }

    static int sourceIndex(List<String> lines, int date) {
        return ExportLines.find(lines, date + 1, TIME.asMatchPredicate().negate());
    }

    /** Returns the index of the word count above a date, or -1. */
    static int countIndex(List<String> lines) {
        for (int i = 0; i + 1 < lines.size(); i++) {
            if (WORD_COUNT.matcher(lines.get(i)).matches() && PressDate.isDateLine(lines.get(i + 1))) {
                return i;
            }
        }
        return -1;
    }

    private static int dateIndex(List<String> lines) {
        int count = countIndex(lines);
        if (count >= 0) {
            return count + 1;
        }
        return ExportLines.find(
                lines,
                0,
                line -> PressDate.isDateLine(line) && PressDate.iso(line).isPresent());
    }

    /** Returns whether the header is a block of lines with a blank one below it, as Factiva writes it. */
    static boolean isCompact(List<ExportLine> lines, int date) {
        List<ExportLine> header = lines.subList(0, Math.min(lines.size(), date + MAX_LINES_BELOW_DATE));
        int gap = ExportLines.find(header, date, ExportLine::afterGap);
        return gap > date + 1 && gap < header.size();
    }
}
