package org.parasift.classify.internal.layout;

import java.util.BitSet;
import java.util.List;
import org.parasift.classify.internal.segmenter.Piece;
import org.parasift.classify.internal.text.Layout;

/**
 * The units of an article, and how they relate to its lines.
 *
 * @param layout the text to score, with one paragraph per unit
 * @param spans at least one per line, in text order
 * @param pieces the place of each unit in its paragraph; empty if no paragraph is divided
 * @param tied the units that may continue the sentence of the previous one, and must be kept or dropped with it
 * @param cards the units that are teaser cards: one link around a picture and several lines of text
 */
public record UnitLayout(Layout layout, List<Span> spans, List<Piece> pieces, BitSet tied, BitSet cards) {
    /** Returns why a unit's paragraph was divided, or {@link Piece.Kind#LINE} if it was not. */
    public Piece.Kind kind(int unit) {
        return pieces.isEmpty() ? Piece.Kind.LINE : pieces.get(unit).kind();
    }

    /** Returns whether a line has no text that is scored, and takes the result of another line. */
    public boolean isDependent(int line) {
        if (spans.get(spans.size() - 1).line() == spans.size() - 1) { // one span per line
            return spans.get(line).role() == Span.Role.DEPENDENT;
        }
        int first = Search.first(spans, span -> span.line() >= line);
        int end = Search.first(spans, span -> span.line() > line);
        return spans.get(first).role() != Span.Role.CONTENT
                && spans.get(end - 1).role() == Span.Role.DEPENDENT;
    }
}
