package org.parasift.classify.internal.unit;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * A line or a part of a line, and the unit that has its prediction.
 *
 * @param range the offsets of the segment, with the index and block of its line
 * @param isDependent whether the segment only shares the unit's result, and is no part of its text
 */
public record ScoredSegment(Paragraph range, Unit unit, boolean isDependent) {
    public ScoredSegment(Paragraph range, Unit unit) {
        this(range, unit, false);
    }

    /** Returns one segment per line. */
    public static List<ScoredSegment> wholeLines(Article article, UnitTable lines) {
        List<ScoredSegment> segments = new ArrayList<>(lines.lines());
        for (Paragraph line : article.paragraphs()) {
            segments.add(whole(line, lines));
        }
        return segments;
    }

    /** Returns a line as one segment. */
    public static ScoredSegment whole(Paragraph line, UnitTable table) {
        UnitLayout layout = table.layout();
        return new ScoredSegment(line, table.ofLine(line.index()), layout != null && layout.isDependent(line.index()));
    }

    /** Returns a segment of a line. */
    public static ScoredSegment of(Paragraph line, int start, int end, Unit unit) {
        return new ScoredSegment(new Paragraph(line.index(), line.block(), start, end), unit);
    }
}
