package org.parasift.classify.internal.pipeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.parasift.classify.Decision;
import org.parasift.classify.internal.parts.layout.UnitReader;
import org.parasift.classify.internal.parts.unrelated.OffTopicScorer;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.classify.internal.text.units.SourceRange;
import org.parasift.classify.internal.text.units.SourceRange.Role;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.classify.internal.unit.ScoredSegment;
import org.parasift.classify.internal.unit.SegmentFinder;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Reads the segments from the ranges of a table. A line that is dropped is one segment. */
public record UnitSegments(UnitReader reader) implements SegmentFinder {
    /** An ordinary paragraph is reported in segments only if one of them has this spam probability. */
    private static final double SUSPECTED = 0.5;

    @Override
    public List<ScoredSegment> segments(Article article, UnitTable table) {
        UnitLayout layout = Objects.requireNonNull(table.layout());
        List<SourceRange> ranges = layout.ranges();
        List<ScoredSegment> segments = new ArrayList<>(ranges.size());
        int first = 0;
        for (Paragraph line : article.paragraphs()) {
            int end = first + 1;
            while (end < ranges.size() && ranges.get(end).line() == line.index()) {
                end++;
            }
            Unit result = table.ofLine(line.index());
            List<ScoredSegment> parts =
                    end - first == 1 || result.decision == Decision.DROP ? List.of() : parts(line, first, end, table);
            if (parts.size() > 1) {
                segments.addAll(parts);
            } else {
                segments.add(ScoredSegment.whole(line, table));
            }
            first = end;
        }
        return segments;
    }

    /** Merges the ranges of a line that have one result, that overlap, or that are the story of an ordinary paragraph. */
    @SuppressWarnings("ReferenceEquality") // ranges with one result share their unit
    private static List<ScoredSegment> parts(Paragraph line, int first, int end, UnitTable table) {
        UnitLayout layout = Objects.requireNonNull(table.layout());
        List<ScoredSegment> parts = new ArrayList<>();
        for (int i = first; i < end; i++) {
            SourceRange range = layout.ranges().get(i);
            ScoredSegment part = ScoredSegment.of(line, range.start(), range.end(), table.ofRange(i));
            ScoredSegment last = parts.isEmpty() ? null : parts.getLast();
            if (last != null
                    && ((part.unit() == last.unit() && range.role() == Role.CONTENT)
                            || (isAttached(range, layout) && isStory(last.unit()) && isStory(part.unit())))) {
                part = merged(line, parts.removeLast(), part);
            }
            // A dependent range spans its whole line, and so can overlap several parts.
            while (!parts.isEmpty()
                    && part.range().start() < parts.getLast().range().end()) {
                part = merged(line, parts.removeLast(), part);
            }
            parts.add(part);
        }
        return parts;
    }

    private static ScoredSegment merged(Paragraph line, ScoredSegment first, ScoredSegment second) {
        return ScoredSegment.of(
                line,
                Math.min(first.range().start(), second.range().start()),
                Math.max(first.range().end(), second.range().end()),
                Unit.moreLikeStory(first.unit(), second.unit()));
    }

    /** Tests for a segment of an ordinary paragraph, other than its first. */
    private static boolean isAttached(SourceRange range, UnitLayout layout) {
        return range.role() == Role.CONTENT
                && layout.kind(range.unit()) == Segment.Kind.ATTACHED
                && layout.segments().get(range.unit()).start() > 0;
    }

    /** A label for the topic of a whole paragraph does not divide it. */
    private static boolean isStory(Unit unit) {
        return unit.decision != Decision.DROP
                && (unit.prediction.spamProbability() < SUSPECTED
                        || unit.prediction.scores().scorer() instanceof OffTopicScorer);
    }

    @Override
    public Article restoreLineBreaks(Article article) {
        return reader.restoreLineBreaks(article);
    }
}
