package org.parasift.classify.internal.pipeline;

import org.parasift.classify.internal.unit.Unit;
import org.parasift.text.Paragraph;

/**
 * A line or a part of a line, and the row that has its prediction.
 *
 * @param span the offsets of the segment, with the index and block of its line
 */
public record ScoredSegment(Paragraph span, Unit row) {
    /** Returns a segment of a line. */
    static ScoredSegment of(Paragraph line, int start, int end, Unit row) {
        return new ScoredSegment(new Paragraph(line.index(), line.block(), start, end), row);
    }
}
