package org.parasift.classify.internal.pass;

import org.parasift.classify.internal.score.Correction;
import org.parasift.classify.internal.score.ScoreAdjustment;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitScores;

/** Distinguishes the spam scores that a safeguard may override from those that a rule or the user's labels support. */
final class NetworkGuess {
    /** The log-odds that fine-tuning must add for a unit's own features. Its scale and bias apply to any text. */
    private static final double LEARNED = 1;

    private NetworkGuess() {}

    /** Returns whether a unit's spam score is due to the network alone. */
    @SuppressWarnings("ReferenceEquality") // scorers have no other equality
    static boolean decides(Unit unit, TextModelScorer scorer) {
        UnitScores scores = unit.prediction.scores();
        if (scores.scorer() != scorer) {
            return false;
        }
        for (ScoreAdjustment adjustment : scorer.model().adjustments()) {
            if (adjustment instanceof Correction tuning) {
                UnitScores untuned = new UnitScores(scorer);
                untuned.compute(scorer.unadjusted(), scores.index());
                double learned = scores.logOdds() - tuning.scale() * untuned.logOdds() - tuning.bias();
                return untuned.logOdds() > 0 && learned < LEARNED;
            }
        }
        return true;
    }
}
