package org.parasift.io.internal.press;

import static org.parasift.io.internal.press.article.ExportLines.last;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import org.parasift.io.internal.press.article.Citation;
import org.parasift.io.internal.press.article.ExportLine;
import org.parasift.io.internal.press.article.ExportLines;
import org.parasift.io.internal.press.article.Headlines;
import org.parasift.io.internal.press.article.PressDate;

/**
 * The header of a Nexis Uni article. Its masthead has no labels: the headline, perhaps a collection, the source, perhaps an
 * address, the date and perhaps an edition. The copyright and labelled fields follow. The date, the copyright and the
 * fields may each be missing, and a cover page may precede the headline.
 *
 * @param doubtful the lines around the title that may belong to the headline
 * @param headline the index of its first line
 * @param end the index after the masthead
 * @param hasField whether it has a field such as the length
 * @param hasBookmark whether it has the bookmark of an article
 */
record NexisUniHeader(
        Citation citation, List<ExportLine> doubtful, int headline, int end, boolean hasField, boolean hasBookmark) {
    private static final Pattern FIELD = Pattern.compile("(?:Section|Length|Byline|Dateline|Highlight):");

    /** The length in any language. Nexis puts a no-break space after a label. */
    private static final Pattern LENGTH = Pattern.compile("[^:：]{1,20}[:：]\u00A0\\d[\\d,.]*+\\h?\\p{L}{1,12}");

    private static final Pattern CREDIT = Pattern.compile(
            "(?i)(?:copyright|©|\\(c\\))\\W{0,5}(?:\\(c\\)\\h)?\\d{4}|(?:distributed|provided) by(?U:\\b)");

    private static final Pattern COLLECTION = Pattern.compile("(?i)WebNews(?U:\\b).*|.{0,30}(?U:\\b)Blogs");
    private static final Pattern ADDRESS = Pattern.compile("https?://\\S++");
    private static final Pattern REVISION = Pattern.compile("(?i)correction|updated");

    private static final int MAX_HEADER_LINES = 40;
    private static final int MAX_MASTHEAD_LINES = 8;
    private static final int MAX_LINES_FROM_DATE = 5;
    private static final int MIN_LINES_ABOVE_COVER_FIELD = 2;

    /** Reads the header above the heading of a body. */
    static Optional<NexisUniHeader> above(List<ExportLine> lines, int heading) {
        int from = Math.max(0, heading - MAX_HEADER_LINES);
        List<ExportLine> window = lines.subList(0, heading);
        return withMastheadAbove(window, ExportLines.find(window, from + 1, NexisUniHeader::endsMasthead));
    }

    /** Reads the header at the start of an article that has no heading. */
    static Optional<NexisUniHeader> atStart(List<ExportLine> lines) {
        List<ExportLine> window = lines.subList(0, Math.min(lines.size(), MAX_HEADER_LINES));
        int date = ExportLines.find(window, 1, NexisUniHeader::isDay);
        int end = ExportLines.find(window, 1, NexisUniHeader::endsMasthead);
        if (end < window.size() && end <= date + MAX_LINES_FROM_DATE && !hasProse(window, date + 1, end)) {
            return withMastheadAbove(window, end);
        }
        return date < window.size() ? withMastheadAbove(window.subList(0, date + 1), date + 1) : Optional.empty();
    }

    static boolean isField(ExportLine line) {
        return line.startsWith(FIELD) || line.matches(LENGTH);
    }

    static boolean isLength(ExportLine line) {
        return line.text().startsWith("Length:") || line.matches(LENGTH);
    }

    /** Returns whether this begins an article even in the middle of another one. */
    boolean isUnmistakable() {
        return hasField || (hasBookmark && !citation.date().isEmpty());
    }

    private static Optional<NexisUniHeader> withMastheadAbove(List<ExportLine> lines, int end) {
        int first = Math.max(0, end - MAX_MASTHEAD_LINES);
        first = Math.max(first, 1 + last(first, end, i -> lines.get(i).startsWith(ExportMarkers.LOAD_DATE)));
        int date = dateIndex(lines, first, end);
        int source = last(first, date < 0 ? end : date, i -> !lines.get(i).startsWith(ADDRESS));
        if (source < 0 || (date < 0 && hasProse(lines, source, end))) {
            return Optional.empty();
        }
        int known = headline(lines, first, source);
        boolean isMarked = known == source || lines.get(known).hasBookmark(ExportMarkers.BOOKMARK);
        int top = isMarked ? known : belowCover(lines, first, known);
        int headline = Headlines.start(lines, known, top);
        int collection = ExportLines.find(lines.subList(0, source), known + 1, line -> line.matches(COLLECTION));
        int paragraphEnd = ExportLines.find(
                lines.subList(0, source), known + 1, line -> !line.formatting().continued());
        int headlineEnd = Math.max(paragraphEnd, Headlines.end(lines, known, collection));
        if (!isMarked && headlineEnd == headline + 1) {
            headline = Headlines.startOfNames(lines, known, top);
            headlineEnd = Headlines.endOfNames(lines, known, collection);
        }
        Citation citation = new Citation(
                Headlines.join(lines.subList(headline, headlineEnd)),
                lines.get(source).text(),
                date < 0 ? "" : withoutAddress(lines.get(date)));
        List<ExportLine> doubtful = new ArrayList<>(Headlines.doubtfulAbove(lines, headline, top));
        if (!isMarked && headlineEnd < collection) {
            doubtful.addAll(Headlines.doubtfulBelow(lines.subList(headlineEnd, collection)));
        }
        List<ExportLine> header = lines.subList(headline, lines.size());
        return Optional.of(new NexisUniHeader(
                citation,
                doubtful,
                headline,
                date >= 0 && hasProse(lines, date + 1, end) ? date + 1 : end,
                header.stream().anyMatch(NexisUniHeader::isField),
                header.stream().anyMatch(line -> line.hasBookmark(ExportMarkers.BOOKMARK))));
    }

    /** Returns the index of the date, or -1. A line with a year is the date too, in an unknown language or for a month. */
    private static int dateIndex(List<ExportLine> lines, int first, int end) {
        int from = Math.max(first + 1, end - MAX_LINES_FROM_DATE);
        int day = last(from, end, i -> isDay(lines.get(i)));
        if (day >= 0) {
            return day;
        }
        return last(
                Math.max(first + 2, end - 2),
                end,
                i -> PressDate.isDateLine(lines.get(i).text())
                        && !ExportLines.isSentence(lines.get(i).text()));
    }

    private static boolean isDay(ExportLine line) {
        String text = withoutAddress(line);
        return PressDate.isDateLine(text)
                && !ExportLines.isSentence(text)
                && !line.startsWith(REVISION)
                && PressDate.iso(text).isPresent();
    }

    private static String withoutAddress(ExportLine line) {
        return line.startsWith(ADDRESS) ? ADDRESS.matcher(line.text()).replaceFirst("") : line.text();
    }

    /** Returns the index of the headline, or that of the source if there is none. */
    private static int headline(List<ExportLine> lines, int first, int source) {
        int bookmarked = last(first, source, i -> lines.get(i).hasBookmark(ExportMarkers.BOOKMARK));
        if (bookmarked >= 0) {
            return bookmarked;
        }
        IntPredicate startsParagraph = i -> !lines.get(i).formatting().continued();
        int nearest = last(first, source, startsParagraph);
        int farther = last(first, nearest, startsParagraph);
        if (farther < 0) {
            return nearest < 0 ? source : nearest;
        }
        String candidate = lines.get(farther).text();
        // A first line is the headline unless it looks like a note above it.
        boolean opens =
                farther == 0 && candidate.length() > lines.get(nearest).text().length() && !candidate.endsWith(".");
        return opens || lines.get(nearest).matches(COLLECTION) ? farther : nearest;
    }

    /** A cover page ends with fields such as the search terms. Its first lines cannot be told from a headline with a colon. */
    private static int belowCover(List<ExportLine> lines, int first, int headline) {
        int field = last(
                Math.max(MIN_LINES_ABOVE_COVER_FIELD, first),
                headline,
                i -> ExportLines.isField(lines.get(i).text()));
        return field < 0 ? first : headline;
    }

    private static boolean endsMasthead(ExportLine line) {
        return isField(line) || line.startsWith(CREDIT);
    }

    private static boolean hasProse(List<ExportLine> lines, int from, int to) {
        return last(from, to, i -> ExportLines.isLongProse(lines.get(i).text())) >= 0;
    }
}
