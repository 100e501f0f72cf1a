package org.parasift.classify.internal.text.units;

import java.util.BitSet;
import java.util.List;
import org.parasift.classify.internal.text.lines.Layout;

/**
 * The units of an article, and how they relate to its lines.
 *
 * @param layout the text to score, with one paragraph per unit
 * @param ranges at least one per line, in text order
 * @param segments the place of each unit in its paragraph; empty if no paragraph is divided
 * @param tied the units that may continue the sentence of the previous one, and must be kept or dropped with it
 * @param cards the units that are teaser cards: one link around a picture and several lines of text
 */
public record UnitLayout(Layout layout, List<SourceRange> ranges, List<Segment> segments, BitSet tied, BitSet cards) {
    /** Returns why a unit's paragraph was divided, or {@link Segment.Kind#LINE} if it was not. */
    public Segment.Kind kind(int unit) {
        return segments.isEmpty() ? Segment.Kind.LINE : segments.get(unit).kind();
    }

    /** Returns whether a line has no text that is scored, and takes the result of another line. */
    public boolean isDependent(int line) {
        if (ranges.getLast().line() == ranges.size() - 1) { // one range per line
            return ranges.get(line).role() == SourceRange.Role.DEPENDENT;
        }
        int first = Search.first(ranges, range -> range.line() >= line);
        int end = Search.first(ranges, range -> range.line() > line);
        return ranges.get(first).role() != SourceRange.Role.CONTENT
                && ranges.get(end - 1).role() == SourceRange.Role.DEPENDENT;
    }
}
