package org.parasift.classify.internal.legacy;

import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.legacy.pieces.PieceThresholds;
import org.parasift.classify.internal.parts.segmenter.Segmenter;
import org.parasift.classify.internal.parts.segmenter.SentenceBoundaries;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.DecisionCause;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.text.Article;

/** Revises the predictions for the pieces of divided lines, which were made as if each were a whole paragraph. */
final class PieceDecisions {
    private final Segmenter segmenter;
    private final DecisionPolicy policy;
    private final TextModelScorer textScorer;
    private final OutputLayer outputLayer;

    public PieceDecisions(Segmenter segmenter, DecisionPolicy policy, TextModelScorer textScorer) {
        this.segmenter = segmenter;
        this.policy = policy;
        this.textScorer = textScorer;
        this.outputLayer = OutputLayer.logistic(textScorer.model().outputLayer().labels());
    }

    /**
     * Replaces predictions and decisions in the table of a restored article.
     *
     * @param source the article before it was divided
     * @param lines the table of that article
     * @return the pieces that may continue the sentence of the previous one, and must be kept or dropped with it
     */
    public BitSet decide(Article source, PieceGroups groups, UnitTable restored, UnitTable lines) {
        List<Segment> pieces = groups.pieces();
        double[] spam = new double[pieces.size()];
        for (int i = 0; i < spam.length; i++) {
            spam[i] = restored.ofLine(groups.restoredLine(i)).prediction.spamProbability();
        }
        PieceFeatures features = new PieceFeatures(
                source, pieces, spam, line -> lines.ofLine(line).prediction.ownSpamProbability());
        Segmenter.Thresholds thresholds = segmenter.thresholds();
        for (int i = 0; i < spam.length; i++) {
            Segment.Kind kind = pieces.get(i).kind();
            Unit row = restored.ofLine(groups.restoredLine(i));
            if (kind == Segment.Kind.LINE || row.basis == Basis.TEMPLATE || row.basis.isUnreadable()) {
                continue;
            }
            if (kind == Segment.Kind.SENTENCE || restored.isOtherLanguage()) {
                row.decide(decision(row, thresholds.otherLanguage()), DecisionCause.SEGMENT_THRESHOLD);
            } else {
                rescore(row, segmenter.segmentTrees().score(features.row(i)));
                double threshold = kind == Segment.Kind.FLATTENED ? thresholds.flattened() : thresholds.attached();
                row.decide(decision(row, threshold), DecisionCause.SEGMENT_THRESHOLD);
            }
        }
        IntFunction<Unit> rows = piece -> restored.ofLine(groups.restoredLine(piece));
        BitSet continuations = new BitSet();
        for (int i = 1; i < pieces.size(); i++) {
            // A template shows that its text is a paragraph of its own.
            boolean hasTemplate = rows.apply(i - 1).basis == Basis.TEMPLATE || rows.apply(i).basis == Basis.TEMPLATE;
            continuations.set(i, !hasTemplate && isDoubtfulGap(source.text(), pieces.get(i - 1), pieces.get(i)));
        }
        return continuations;
    }

    /** Returns whether the gap between two pieces may lie inside a sentence. */
    private boolean isDoubtfulGap(String text, Segment first, Segment second) {
        boolean isLikelyBreak = first.kind() != Segment.Kind.SENTENCE
                && first.after().lineBreak() >= segmenter.margins().removal();
        return first.line() == second.line()
                && !isLikelyBreak
                && !SentenceBoundaries.isBetweenSentences(text, first.end(), second.start());
    }

    private void rescore(Unit row, double logOdds) {
        UnitScores scores = new UnitScores(textScorer);
        scores.compute(new PieceScorer(outputLayer, row.prediction.scores(), logOdds), row.index);
        row.prediction.set(scores, ArticleTopic.NONE);
        row.basis = Basis.SEGMENT;
    }

    private Decision decision(Unit row, double threshold) {
        int dropLabel = row.prediction.labels().indexOf(policy.dropLabel());
        if (dropLabel < 0) {
            return Decision.KEEP;
        }
        double probability = row.prediction.probabilities()[dropLabel];
        if (probability >= PieceThresholds.moved(segmenter.thresholds(), threshold, policy.drop())) {
            return Decision.DROP;
        }
        return probability >= policy.review() ? Decision.REVIEW : Decision.KEEP;
    }
}
