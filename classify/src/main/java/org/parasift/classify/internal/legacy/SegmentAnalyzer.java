package org.parasift.classify.internal.legacy;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.legacy.LineDivider.Scope;
import org.parasift.classify.internal.parts.language.EnglishCheck;
import org.parasift.classify.internal.parts.segmenter.Segmenter;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.classify.internal.unit.ArticleAnalyzer;
import org.parasift.classify.internal.unit.DecisionCause;
import org.parasift.classify.internal.unit.ScoredSegment;
import org.parasift.classify.internal.unit.SegmentFinder;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * Looks for boilerplate inside the lines that an analysis has kept. It divides them, analyzes the article again with each
 * piece on its own line, and maps the results back. The predictions for whole lines never change. Owned by one thread.
 */
public final class SegmentAnalyzer implements SegmentFinder {
    /** An ordinary paragraph is reported in pieces only if one of them has this spam probability. */
    private static final double SUSPECTED = 0.5;

    /** Orders predictions so that kept ones come first, and then by their spam probability. */
    private static final Comparator<Unit> MOST_LIKE_STORY = Comparator.comparing(
                    (Unit row) -> row.decision == Decision.DROP)
            .thenComparingDouble(row -> row.prediction.spamProbability());

    private final LineDivider divider;
    private final PieceDecisions decisions;
    private final Supplier<ArticleAnalyzer> newAnalyzer;

    /** Analyzes restored articles. Most threads never need it. */
    private @Nullable ArticleAnalyzer restoredAnalyzer;

    public SegmentAnalyzer(
            Segmenter segmenter,
            EnglishCheck english,
            DecisionPolicy policy,
            TextModelScorer textScorer,
            Supplier<ArticleAnalyzer> newAnalyzer) {
        this.divider = new LineDivider(segmenter.gaps(), segmenter.margins(), english);
        this.decisions = new PieceDecisions(segmenter, policy, textScorer);
        this.newAnalyzer = newAnalyzer;
    }

    @Override
    public Article restoreLineBreaks(Article article) {
        DividedArticle literal = DividedArticle.atLiteralBreaks(article, line -> true);
        Article lines = literal.isDivided() ? literal.restored() : article;
        DividedArticle divided = divider.divide(lines, line -> Scope.FLATTENED);
        return divided.isDivided() ? divided.restored() : lines;
    }

    @Override
    public List<ScoredSegment> segments(Article article, UnitTable lines) {
        DividedArticle literal = DividedArticle.atLiteralBreaks(article, line -> scope(lines, line) != Scope.NONE);
        if (literal.isDivided()) {
            return settle(article, lines, betweenLiteralBreaks(literal, lines));
        }
        DividedArticle divided = divider.divide(article, line -> scope(lines, line));
        return divided.isDivided()
                ? settle(article, lines, predicted(divided, lines))
                : ScoredSegment.wholeLines(article, lines);
    }

    @Override
    public void release() {
        if (restoredAnalyzer != null) {
            restoredAnalyzer.release();
        }
    }

    private static Scope scope(UnitTable lines, int line) {
        Unit row = lines.ofLine(line);
        if (row.decision == Decision.DROP || row.basis == Basis.TEMPLATE || lines.isGarbled()) {
            return Scope.NONE;
        }
        boolean isJoined = (line > 0 && lines.ofLine(line - 1).index == row.index)
                || (line + 1 < lines.lines() && lines.ofLine(line + 1).index == row.index);
        if (isJoined || lines.isOtherLanguage() || row.basis.isUnreadable()) {
            return Scope.FLATTENED;
        }
        return Scope.forSpamProbability(row.prediction.ownSpamProbability());
    }

    private ArticleAnalyzer restoredAnalyzer() {
        if (restoredAnalyzer == null) {
            restoredAnalyzer = newAnalyzer.get();
        }
        return restoredAnalyzer;
    }

    /** The topic has been decided for the article as it was given. */
    private UnitTable analyzeRestored(DividedArticle divided, UnitTable lines) {
        return restoredAnalyzer().analyze(divided.restored(), lines.settings().withAnyTopic(true));
    }

    /** Gives the same segments as the article would have with real line breaks. */
    private List<ScoredSegment> betweenLiteralBreaks(DividedArticle literal, UnitTable lines) {
        UnitTable table = analyzeRestored(literal, lines);
        PieceGroups groups = new PieceGroups(literal, line -> table.ofLine(line).index);
        List<ScoredSegment> segments = new ArrayList<>();
        int shift = 0;
        int previous = -1;
        for (ScoredSegment restored : restoredAnalyzer().segments(table)) {
            Paragraph span = restored.range();
            Segment piece = literal.pieces().get(span.index());
            shift = span.index() == previous ? shift : piece.start() - span.start();
            previous = span.index();
            Unit row = groups.spansLines(span.index()) ? lines.ofLine(piece.line()) : restored.unit();
            Paragraph line = literal.source().paragraphs().get(piece.line());
            segments.add(ScoredSegment.of(line, span.start() + shift, span.end() + shift, row));
        }
        return segments;
    }

    private List<ScoredSegment> predicted(DividedArticle divided, UnitTable lines) {
        UnitTable table = analyzeRestored(divided, lines);
        PieceGroups groups = new PieceGroups(divided, line -> table.ofLine(line).index);
        BitSet continuations = decisions.decide(divided.source(), groups, table, lines);
        List<Segment> pieces = groups.pieces();
        List<ScoredSegment> segments = new ArrayList<>();
        boolean followsStory = false;
        for (int first = 0, end; first < pieces.size(); first = end) {
            end = continuations.nextClearBit(first + 1);
            Segment piece = pieces.get(first);
            Paragraph line = divided.source().paragraphs().get(piece.line());
            Unit lineRow = lines.ofLine(line.index());
            Unit row = IntStream.range(first, end)
                    .map(groups::restoredLine)
                    .mapToObj(restored -> piece.kind() == Segment.Kind.LINE || groups.spansLines(restored)
                            ? lineRow
                            : table.ofLine(restored))
                    .min(MOST_LIKE_STORY)
                    .orElseThrow();
            // The story sentences of an ordinary paragraph stay together, with the paragraph's prediction.
            boolean isStory = piece.kind() == Segment.Kind.ATTACHED
                    && row.decision != Decision.DROP
                    && row.prediction.spamProbability() < SUSPECTED;
            int start = piece.start();
            if (isStory && followsStory && start > line.start()) {
                start = segments.removeLast().range().start();
            }
            followsStory = isStory;
            segments.add(ScoredSegment.of(line, start, pieces.get(end - 1).end(), isStory ? lineRow : row));
        }
        return segments;
    }

    /** Makes the segments agree with their lines. A line without segments stays whole. */
    private static List<ScoredSegment> settle(Article article, UnitTable lines, List<ScoredSegment> segments) {
        List<ScoredSegment> settled = new ArrayList<>(segments.size());
        int first = 0;
        for (Paragraph line : article.paragraphs()) {
            int end = first;
            while (end < segments.size() && segments.get(end).range().index() == line.index()) {
                end++;
            }
            List<ScoredSegment> own = segments.subList(first, end);
            Unit row = lines.ofLine(line.index());
            if (own.size() <= 1 || scope(lines, line.index()) == Scope.NONE || !keepsSegment(own)) {
                settled.add(new ScoredSegment(line, row));
            } else {
                own.forEach(segment -> inheritTopicReview(row, segment.unit()));
                settled.addAll(own);
            }
            first = end;
        }
        return settled;
    }

    /**
     * Returns whether a segment remains, since a line that is kept is never removed piece by piece. So that a template still
     * takes effect, the segment that is most like story text is then kept.
     */
    private static boolean keepsSegment(List<ScoredSegment> segments) {
        List<Unit> rows = segments.stream().map(ScoredSegment::unit).toList();
        Unit best = Collections.min(rows, MOST_LIKE_STORY);
        if (best.decision == Decision.DROP && rows.stream().anyMatch(row -> row.basis == Basis.TEMPLATE)) {
            best.decide(Decision.REVIEW, DecisionCause.LAST_SEGMENT);
        }
        return best.decision != Decision.DROP;
    }

    private static void inheritTopicReview(Unit line, Unit piece) {
        if (line.basis == Basis.SUBJECT && piece.decision == Decision.KEEP) {
            piece.decision = line.decision;
            piece.basis = line.basis;
        }
    }
}
