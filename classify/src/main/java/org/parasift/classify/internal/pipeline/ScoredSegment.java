package org.parasift.classify.internal.pipeline;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * A line or a part of a line, and the unit that has its prediction.
 *
 * @param span the offsets of the segment, with the index and block of its line
 */
public record ScoredSegment(Paragraph span, Unit unit) {
    /** Returns one segment per line. */
    public static List<ScoredSegment> wholeLines(Article article, UnitTable lines) {
        List<ScoredSegment> segments = new ArrayList<>(lines.lines());
        for (Paragraph line : article.paragraphs()) {
            segments.add(new ScoredSegment(line, lines.ofLine(line.index())));
        }
        return segments;
    }

    /** Returns a segment of a line. */
    static ScoredSegment of(Paragraph line, int start, int end, Unit unit) {
        return new ScoredSegment(new Paragraph(line.index(), line.block(), start, end), unit);
    }
}
