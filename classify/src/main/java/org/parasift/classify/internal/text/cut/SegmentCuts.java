package org.parasift.classify.internal.text.cut;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.parasift.classify.internal.text.cut.ParagraphCuts.Span;
import org.parasift.text.Paragraph;

/**
 * Removes segments from a line. One separator remains between the segments that are kept, and none at either end.
 *
 * <pre>
 * "A spam B"  =>  "A B"      "spam A"  =>  "A"      "A spam"  =>  "A"      "Aspam B"  =>  "A B"
 * </pre>
 */
public final class SegmentCuts {
    private SegmentCuts() {}

    /** Returns one span for each dropped segment of a line, in order and without overlaps. One segment must be kept. */
    public static List<Span> spans(List<Paragraph> segments, IntPredicate dropped) {
        List<Span> spans = new ArrayList<>();
        int first = 0;
        while (first < segments.size()) {
            int end = first;
            while (end < segments.size() && dropped.test(end)) {
                end++;
            }
            boolean takesPreceding = first > 0 && (end == segments.size() || gap(segments, first) < gap(segments, end));
            for (int i = first; i < end; i++) {
                Paragraph segment = segments.get(i);
                spans.add(
                        takesPreceding
                                ? new Span(segment, segments.get(i - 1).end(), segment.end())
                                : new Span(
                                        segment,
                                        segment.start(),
                                        segments.get(i + 1).start()));
            }
            first = end + 1;
        }
        return spans;
    }

    /** Returns the length of the separator before a segment. */
    private static int gap(List<Paragraph> segments, int segment) {
        return segments.get(segment).start() - segments.get(segment - 1).end();
    }
}
