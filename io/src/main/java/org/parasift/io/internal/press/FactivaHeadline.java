package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.parasift.io.internal.press.article.Bylines;
import org.parasift.io.internal.press.article.ExportLine;
import org.parasift.io.internal.press.article.ExportLines;
import org.parasift.io.internal.press.article.Headlines;
import org.parasift.io.internal.press.article.SectionNames;

/**
 * The headline of a Factiva article without field codes. The section may precede it, and the author may follow it.
 *
 * @param start the index of the title's first line
 * @param doubtful the lines around the title that may belong to the headline
 */
record FactivaHeadline(int start, String title, List<ExportLine> doubtful) {
    static final int MAX_LINES_ABOVE_COUNT = 4;

    /** The bookmark between the section and the headline, to which the table of contents links. */
    private static final Pattern BOOKMARK = Pattern.compile("toc\\d++");

    private static final Pattern NOT_IN_NAME = Pattern.compile("[\\d:?!]");

    /** Reads the lines above a word count, or above the date if there is no count. */
    static FactivaHeadline above(List<ExportLine> lines, int count) {
        int bookmarked = ExportLines.findLast(lines.subList(0, count), line -> line.hasBookmark(BOOKMARK));
        boolean isNear = bookmarked >= Math.max(0, count - Headlines.MAX_LINES - MAX_LINES_ABOVE_COUNT);
        return isNear ? fromBookmark(lines, bookmarked, count) : byLayout(lines, count);
    }

    /** Returns the index of the article's first line. Below a cover page, only a bookmark or a usual name shows its section. */
    int startOfArticle(List<ExportLine> lines) {
        int above = ExportLines.findLast(lines.subList(0, start), line -> !doubtful.contains(line));
        if (above <= 0) {
            return 0;
        }
        ExportLine line = lines.get(above);
        boolean aboveBookmark = lines.get(start).hasBookmark(BOOKMARK) && !isInContents(line);
        return aboveBookmark || SectionNames.matches(line.text()) ? above : above + 1;
    }

    private static FactivaHeadline fromBookmark(List<ExportLine> lines, int start, int count) {
        int gap = ExportLines.findLast(lines.subList(0, count + 1), ExportLine::afterGap);
        int end = Headlines.end(lines, gap > start && isSetOff(lines, gap, count) ? gap - 1 : start, count);
        return new FactivaHeadline(start, Headlines.join(lines.subList(start, end)), doubtfulBelow(lines, end, count));
    }

    private static FactivaHeadline byLayout(List<ExportLine> lines, int count) {
        int known = index(lines, count);
        int start = known < count ? Headlines.start(lines, known, 0) : count;
        int end = Headlines.end(lines, known, count);
        if (!isSetOff(lines, end, count) && end == start + 1) {
            start = Headlines.startOfNames(lines, known, 0);
            end = Headlines.endOfNames(lines, known, count);
        }
        List<ExportLine> doubtful = new ArrayList<>(Headlines.doubtfulAbove(lines, start, 0));
        if (!doubtful.isEmpty() && SectionNames.matches(doubtful.getFirst().text())) {
            doubtful.remove(0);
        }
        doubtful.addAll(doubtfulBelow(lines, end, count));
        return new FactivaHeadline(start, Headlines.join(lines.subList(start, end)), doubtful);
    }

    /** Returns whether a headline ends at the blank line that Factiva puts above the author. */
    private static boolean isSetOff(List<ExportLine> lines, int end, int count) {
        return FactivaHeader.isCompact(lines, count + 1) && lines.get(end).afterGap();
    }

    private static List<ExportLine> doubtfulBelow(List<ExportLine> lines, int end, int count) {
        List<ExportLine> below = lines.subList(end, count);
        int byline = ExportLines.findLast(below, line -> Bylines.isLikely(line.text()));
        if (byline >= 0) {
            return Headlines.doubtfulBelow(below.subList(0, byline));
        }
        // The names below Factiva's blank line are the author and a credit.
        boolean setOff = isSetOff(lines, end, count);
        return Headlines.doubtfulBelow(below).stream()
                .filter(line -> !setOff || cannotBeAuthor(line.text()))
                .toList();
    }

    private static boolean cannotBeAuthor(String line) {
        return NOT_IN_NAME.matcher(line).find() && !Bylines.mayBe(line);
    }

    /**
     * Returns the index of the headline above a word count. Factiva leaves a blank line below it. In a file that has lost
     * that, it is the longest line above the byline.
     */
    static int index(List<ExportLine> lines, int count) {
        if (FactivaHeader.isCompact(lines, count + 1)) {
            for (int i = count; i > 0 && i >= count - 2; i--) {
                boolean onlyByline = i >= count - 1 || lines.get(i).startsWith(Bylines.START);
                if (lines.get(i).afterGap() && onlyByline && !isInContents(lines.get(i - 1))) {
                    return i - 1;
                }
            }
        }
        int longest = count;
        for (int i = bylineAboveCredit(lines, count) - 1; i >= Math.max(0, count - MAX_LINES_ABOVE_COUNT); i--) {
            ExportLine line = lines.get(i);
            if (longest < count && ExportLines.isLongProse(line.text())) {
                break;
            }
            if (!isInContents(line)
                    && !line.startsWith(Bylines.START)
                    && (longest == count
                            || line.text().length() >= lines.get(longest).text().length())) {
                longest = i;
            }
        }
        return longest < count ? longest : resemblingByline(lines, count);
    }

    /** Returns the index of a headline such as "By Land and Sea", or else {@code count}. */
    private static int resemblingByline(List<ExportLine> lines, int count) {
        return ExportLines.find(
                lines.subList(0, count),
                Math.max(0, count - MAX_LINES_ABOVE_COUNT),
                line -> line.startsWith(Bylines.START) && !Bylines.isLikely(line.text()));
    }

    /** Returns the index of a byline between a headline and a credit such as "Special to The Courier", or else {@code count}. */
    private static int bylineAboveCredit(List<ExportLine> lines, int count) {
        int byline = count - 2;
        boolean found = byline > 0
                && Bylines.hasForm(lines.get(byline).text())
                && !lines.get(byline + 1).afterGap()
                && !ExportLines.isProse(lines.get(byline - 1).text());
        return found ? byline : count;
    }

    private static boolean isInContents(ExportLine line) {
        return line.text().startsWith("•");
    }
}
