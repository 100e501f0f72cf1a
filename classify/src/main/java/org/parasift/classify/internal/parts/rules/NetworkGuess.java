package org.parasift.classify.internal.parts.rules;

import java.util.Optional;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitScores;

/** Distinguishes the spam scores that a safeguard may override from those that a rule or the user's labels support. */
public final class NetworkGuess {
    /** The log-odds that fine-tuning must add for a unit's own features. Its scale and bias apply to any text. */
    private static final double LEARNED = 1;

    /** Less is enough to keep a unit than to remove it. */
    private static final double LEARNED_STORY = -0.25;

    /** The log-odds before fine-tuning, and what it adds for a unit's own features. */
    private record Learned(double before, double change) {}

    private NetworkGuess() {}

    /** Returns whether a unit's spam score is due to the network alone. */
    @SuppressWarnings("ReferenceEquality") // scorers have no other equality
    public static boolean decides(Unit unit, TextModelScorer scorer) {
        UnitScores scores = unit.prediction.scores();
        if (scores.scorer() != scorer) {
            return false;
        }
        return learned(scores, scorer)
                .map(own -> own.before > 0 && own.change < LEARNED)
                .orElse(true);
    }

    /** Returns whether a rule or fine-tuning, rather than the network, makes a unit spam. */
    public static boolean isOverruled(Unit unit, TextModelScorer scorer) {
        return unit.prediction.ownSpamProbability() > 0.5 && !decides(unit, scorer);
    }

    /** Returns whether fine-tuning has lowered the network's score for a unit's own features. */
    public static boolean isTaughtStory(Unit unit, TextModelScorer scorer) {
        return unit.scores.scorer().equals(scorer)
                && learned(unit.scores, scorer)
                        .filter(own -> own.change < LEARNED_STORY)
                        .isPresent();
    }

    private static Optional<Learned> learned(UnitScores scores, TextModelScorer scorer) {
        return scorer.model().correction().map(tuning -> {
            UnitScores untuned = new UnitScores(scorer);
            untuned.compute(scorer.unadjusted(), scores.index());
            double change = scores.logOdds() - tuning.scale() * untuned.logOdds() - tuning.bias();
            return new Learned(untuned.logOdds(), change);
        });
    }
}
