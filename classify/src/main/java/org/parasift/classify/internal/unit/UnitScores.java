package org.parasift.classify.internal.unit;

import org.parasift.classify.Explanation;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnitScorer;

/** The scores of one unit without the article's topic, and the scorer that can explain them. Reusable. */
public final class UnitScores {
    private final double[] values;
    private UnitScorer scorer;
    private int index;
    private boolean knowsFeatures;

    /** Caches {@link #probability}; NaN until it is computed. */
    private double probability = Double.NaN;

    /** Creates room for the scores of a text model, or of any scorer with fewer outputs. */
    public UnitScores(TextModelScorer scorer) {
        this.values = new double[scorer.model().scorer().outputs()];
        this.scorer = scorer;
    }

    /** Replaces the scores with those that a scorer gives one of its units. */
    public void compute(UnitScorer newScorer, int newIndex) {
        scorer = newScorer;
        index = newIndex;
        probability = Double.NaN;
        knowsFeatures = newScorer.score(newIndex, values);
    }

    /** Drops the reference to the last scorer, which may hold the analysis of a whole article. */
    void release(TextModelScorer permanent) {
        scorer = permanent;
    }

    /** Returns the scorer. */
    public UnitScorer scorer() {
        return scorer;
    }

    /** Returns the unit's index in the text of the scorer. */
    public int index() {
        return index;
    }

    /** Returns all scores, which must not be modified. */
    public double[] values() {
        return values;
    }

    /** Returns whether the scores depend on more than a linear model's bias. */
    public boolean knowsFeatures() {
        return knowsFeatures;
    }

    /** Returns the log-odds of the second label in a binary model: the greatest of the unit's own scores. */
    public double logOdds() {
        return values[decidingOutput()];
    }

    /** Returns the calibrated probability for {@link #logOdds}. */
    public double probability() {
        if (Double.isNaN(probability)) {
            probability = scorer.outputLayer().probability(logOdds());
        }
        return probability;
    }

    /** Returns the index of {@link #logOdds}. */
    int decidingOutput() {
        return greatest(0, scorer.ownOutputs());
    }

    /** Returns the index of the greatest score in a range; the last one in a tie. */
    public int greatest(int from, int to) {
        int greatest = from;
        for (int output = from + 1; output < to; output++) {
            if (values[output] >= values[greatest]) {
                greatest = output;
            }
        }
        return greatest;
    }

    /** Explains one score. */
    public Explanation explain(Verdict verdict, int output) {
        return scorer.explain(verdict, index, output);
    }
}
