package org.parasift.classify.internal.parts.segmenter;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.internal.parts.segmenter.CapitalRuns.Run;
import org.parasift.classify.internal.text.units.Gap;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.features.internal.text.Chars;

/** Lays {@link CapitalRuns} over the segments of a flattened paragraph. The ends of a run count as real line breaks. */
final class CapitalSegments {
    private CapitalSegments() {}

    /** Returns the segments with one for each run that the markup allows. The cuts outside the runs stay. */
    static List<Segment> of(String text, List<Segment> segments, List<Run> runs, Cuts cuts) {
        List<Segment> result = new ArrayList<>();
        int line = segments.getFirst().line();
        int first = 0;
        int from = 0;
        for (Run run : runs) {
            int previousEnd = run.start();
            while (Chars.isSpace(text.charAt(previousEnd - 1))) {
                previousEnd--;
            }
            int nextStart = run.end();
            while (nextStart < text.length() && Chars.isSpace(text.charAt(nextStart))) {
                nextStart++;
            }
            if (cuts.allows(previousEnd, run.start())
                    && (nextStart == text.length() || cuts.allows(run.end(), nextStart))) {
                first = addClipped(text, segments, first, from, previousEnd, result);
                result.add(Segment.unscored(line, run.start(), run.end(), Segment.Kind.CAPITALS));
                from = nextStart;
            }
        }
        if (result.isEmpty()) {
            return segments;
        }
        addClipped(text, segments, first, from, text.length(), result);
        return result;
    }

    /**
     * Adds the parts of the segments that lie in a range, and returns the index of the first that may reach beyond it. A
     * remnant without small letters, such as a quotation mark or an acronym, stays with its sentence.
     */
    private static int addClipped(
            String text, List<Segment> segments, int first, int from, int to, List<Segment> into) {
        boolean followsRemnant = false;
        int next = first;
        for (; next < segments.size() && segments.get(next).start() < to; next++) {
            Segment segment = segments.get(next);
            int start = Math.max(from, segment.start());
            int end = Math.min(to, segment.end());
            if (start < end) {
                Gap before = start == from ? Gap.LINE_END : segment.before();
                Gap after = end == to ? Gap.LINE_END : segment.after();
                Segment part = new Segment(
                        segment.line(), start, end, Segment.Kind.FLATTENED, before, segment.inside(), after);
                boolean isRemnant = part.length() < segment.length()
                        && text.substring(start, end).chars().noneMatch(c -> Chars.isLower((char) c));
                boolean isAttached = followsRemnant || (isRemnant && start > from);
                into.add(isAttached ? into.removeLast().through(part) : part);
                followsRemnant = isRemnant;
            }
        }
        return Math.max(first, next - 1);
    }
}
