package org.parasift.io.internal.press;

import java.util.List;
import java.util.regex.Pattern;
import org.parasift.io.internal.press.article.Citation;
import org.parasift.io.internal.press.article.ExportLine;
import org.parasift.io.internal.press.article.ExportLines;
import org.parasift.io.internal.press.article.Headlines;
import org.parasift.io.internal.press.article.PressDate;

/**
 * The lines below the counter of a classic Nexis article: a centred source, date and edition, the headline, and the first
 * field. The date and the headline may be missing, and the copyright may precede the source.
 */
final class NexisHeader {
    /** The fields that can follow the headline, which may start with "SYRIA:" too. */
    static final Pattern FIELD = Pattern.compile("(?:BYLINE|SECTION|LENGTH|DATELINE|HIGHLIGHT|HEADLINE|SERIES"
            + "|AUTOR|RUBRIK|LÄNGE|AUTEUR|RUBRIQUE|LONGUEUR|ENCART|ORIGINE-DEPECHE|SECCIÓN|LONGITUD|LENGTE):");

    static final int MAX_LINES = 25;

    /** Old articles have their headline in a field. */
    static final Pattern HEADLINE = Pattern.compile("HEADLINE:");

    private static final Pattern BODY = Pattern.compile("(?:BODY|TEXT):");
    private static final Pattern DISTRIBUTOR = Pattern.compile("(?i)(?:distributed|provided) by(?U:\\b)");

    private static final Pattern EDITION = Pattern.compile("(?iu)(?:\\S+ ){0,3}(?:[eé]dition|ausgabe)(?: \\d+)?;?");
    private static final Pattern CORRECTED = Pattern.compile("(?i)correction appended");

    private static final int MAX_MASTHEAD_LINES = 4;

    private final List<ExportLine> lines;
    private final int source;

    /** The indices of the date and of the first field, or -1. */
    private final int date;

    private final int field;

    NexisHeader(List<ExportLine> below) {
        List<ExportLine> head = below.subList(0, Math.min(below.size(), MAX_LINES));
        lines = head.subList(0, ExportLines.find(head, 0, ExportMarkers::isCounter));
        source = sourceIndex(lines);
        int first = ExportLines.find(lines, source + 1, line -> line.startsWith(FIELD));
        field = first < lines.size() ? first : -1;
        date = findDate(lines.subList(0, Math.min(first, source + MAX_MASTHEAD_LINES)), source);
    }

    /** Returns the index of the source, which follows all lines of a copyright at the top. */
    static int sourceIndex(List<ExportLine> lines) {
        int source = ExportLines.find(lines, 0, line -> !ExportLines.isCopyright(line.text()));
        if (source == 0) {
            return source;
        }
        List<ExportLine> masthead = lines.subList(0, Math.min(lines.size(), source + 2 * MAX_MASTHEAD_LINES));
        int end = ExportLines.find(masthead, source, NexisHeader::isBelowSource);
        for (int i = source; i < end - 1; i++) {
            ExportLine line = lines.get(i);
            boolean wrapped = i == source
                    && line.continues(lines.get(i - 1))
                    && !lines.get(i - 1).text().endsWith(".");
            if (isCredit(line) || (wrapped && !line.formatting().continued())) {
                source = i + 1;
            }
        }
        return source;
    }

    private static boolean isBelowSource(ExportLine line) {
        return line.startsWith(FIELD) || (PressDate.isDateLine(line.text()) && !isCredit(line));
    }

    private static boolean isCredit(ExportLine line) {
        return ExportLines.isNotice(line.text()) || line.startsWith(DISTRIBUTOR);
    }

    private static int findDate(List<ExportLine> lines, int source) {
        int date = ExportLines.find(
                lines, source + 1, line -> PressDate.isDateLine(line.text()) && !ExportLines.isSentence(line.text()));
        int prose = ExportLines.find(lines, source, line -> ExportLines.isLongProse(line.text()));
        return date < lines.size() && date <= prose ? date : -1;
    }

    boolean hasDate() {
        return date >= 0;
    }

    boolean hasField() {
        return field >= 0;
    }

    /** Returns the citation of a header that has a date or a field. */
    Citation citation() {
        return new Citation(
                title(), lines.get(source).text(), hasDate() ? lines.get(date).text() : "");
    }

    /** Returns the index after the headline. Without fields below it, a first paragraph that is prose is the body. */
    int headlineEnd() {
        int start = mastheadEnd();
        if (start == lines.size() || start == field) {
            return start;
        }
        int blockEnd = ExportLines.find(lines, start + 1, ExportLine::afterGap);
        if (field > start && Math.min(field, blockEnd) <= start + Headlines.MAX_LINES) {
            return Math.min(field, blockEnd);
        }
        int end = wrappedEnd(start);
        return end > start + Headlines.MAX_LINES
                        || ExportLines.isProse(lines.get(end - 1).text())
                ? start
                : end;
    }

    /** Returns the index of the field with the headline, or -1. */
    int headlineField() {
        int label = ExportLines.find(lines, 0, line -> line.startsWith(HEADLINE));
        return label < lines.size() ? label : -1;
    }

    /** Returns the index after that field. Its further lines end at a blank line, unless the story follows without one. */
    int headlineFieldEnd() {
        int label = headlineField();
        int next = ExportLines.find(lines, label + 1, NexisHeader::isLabelled);
        int blockEnd = Math.min(next, ExportLines.find(lines, label + 1, ExportLine::afterGap));
        if (next < lines.size() && next == blockEnd) {
            return blockEnd;
        }
        int end = wrappedEnd(label);
        while (end < blockEnd && Headlines.isOpen(lines.get(end - 1).text())) {
            end = wrappedEnd(end);
        }
        return end;
    }

    private static boolean isLabelled(ExportLine line) {
        return line.startsWith(FIELD) || line.startsWith(BODY);
    }

    private String title() {
        return headlineField() >= 0
                ? ExportLines.value(join(headlineField(), headlineFieldEnd()))
                : join(mastheadEnd(), headlineEnd());
    }

    /** Skips the edition below the date. A Word file has lost the indentation that centres it. */
    private int mastheadEnd() {
        int last = Math.max(source, date);
        int end = last + 1;
        while (end < lines.size() && end != field) {
            ExportLine line = lines.get(end);
            boolean centred = line.isIndented() && end <= last + MAX_MASTHEAD_LINES;
            boolean attached = lines.get(last).afterGap()
                    && !line.afterGap()
                    && ExportLines.find(lines, end, ExportLine::afterGap) < field;
            boolean named = line.matches(EDITION) || line.matches(CORRECTED);
            if (ExportLines.isLongProse(line.text()) || !(centred || attached || named)) {
                break;
            }
            end++;
        }
        int block = ExportLines.findLast(lines.subList(0, end), ExportLine::afterGap);
        return block > last && isHeadline(block, end) ? block : end;
    }

    /**
     * Returns whether lines that resemble an edition, such as "Kremlin bans Russian edition", start the headline. They do
     * if there is no other, or if their block goes on.
     */
    private boolean isHeadline(int start, int end) {
        ExportLine line = lines.get(start);
        if (headlineField() >= 0 || line.matches(CORRECTED) || (line.isIndented() && line.matches(EDITION))) {
            return false;
        }
        return end == field || (end < lines.size() && !lines.get(end).afterGap() && Headlines.isPhrase(line.text()));
    }

    private int wrappedEnd(int start) {
        int end = start + 1;
        while (end < lines.size() && lines.get(end).continues(lines.get(end - 1)) && !isLabelled(lines.get(end))) {
            end++;
        }
        return end;
    }

    private String join(int from, int to) {
        return Headlines.join(lines.subList(from, to));
    }
}
