package org.parasift.classify.internal.unit;

import org.jspecify.annotations.Nullable;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.internal.score.TextModelScorer;

/**
 * One row of a {@link UnitTable}: text that is scored as a whole. It is usually a line, and sometimes
 * several joined lines, a segment of a line or a block of a web page. The fields are the columns that the passes fill, in their order.
 */
public final class Unit {
    /** The position of this row, and of the unit among the paragraphs of the prepared text. */
    public final int index;

    /** The unit's start in the prepared text. */
    public int start;

    /** The unit's end in the prepared text, exclusive. */
    public int end;

    /** Whether the unit consists of table rows. */
    public boolean isTable;

    /** The unit's own scores. They depend neither on the topic nor on rescoring. */
    public final UnitScores scores;

    /** The scores that replace {@link #scores} for a segment of a divided paragraph; otherwise null. */
    public @Nullable UnitScores segmentScores;

    /** The current prediction, which a rescoring pass may base on other scores. */
    public final UnitPrediction prediction;

    /** The evidence behind the prediction. */
    public Basis basis = Basis.PARAGRAPH;

    /** The markup model's probability that this is story text, for a block that the text model scores; otherwise 0. */
    public double markupStoryProbability;

    /** What happens to the unit. */
    public Decision decision = Decision.KEEP;

    /** What made the decision. */
    public DecisionCause cause = DecisionCause.THRESHOLDS;

    Unit(int index, UnitScores scores, int labels) {
        this.index = index;
        this.scores = scores;
        this.prediction = new UnitPrediction(scores, labels);
    }

    /** Creates a unit for lines that are not part of the scored text. */
    public static Unit outsideTable(TextModelScorer scorer) {
        return new Unit(
                -1,
                new UnitScores(scorer),
                scorer.model().outputLayer().labels().size());
    }

    /** Returns the unit that is not dropped, or else the one with the lower spam probability, or else the first. */
    public static Unit moreLikeStory(Unit first, Unit second) {
        boolean firstIsDropped = first.decision == Decision.DROP;
        if (firstIsDropped != (second.decision == Decision.DROP)) {
            return firstIsDropped ? second : first;
        }
        return second.prediction.spamProbability() < first.prediction.spamProbability() ? second : first;
    }

    /** Returns the scores that the prediction starts from. */
    public UnitScores ownScores() {
        return segmentScores == null ? scores : segmentScores;
    }

    /** Returns the number of characters. */
    public int length() {
        return end - start;
    }

    /** Returns whether the text model considers the unit spam, and no rescoring pass has settled it yet. */
    public boolean canBeRescored() {
        return prediction.isSpam()
                && (basis == Basis.PARAGRAPH || basis == Basis.JOINED_LINES || basis == Basis.SEGMENT);
    }

    /** Replaces the decision, and records why. */
    public void decide(Decision newDecision, DecisionCause newCause) {
        decision = newDecision;
        cause = newCause;
    }

    /** Takes over the prediction and basis of a unit in another table. */
    public void adopt(Unit other) {
        prediction.set(other.prediction.scores(), other.prediction.topic());
        basis = other.basis;
    }
}
