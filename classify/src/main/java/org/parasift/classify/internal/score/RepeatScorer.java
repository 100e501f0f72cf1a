package org.parasift.classify.internal.score;

import java.util.List;
import org.parasift.classify.Basis;
import org.parasift.classify.Explanation;
import org.parasift.classify.Reason;
import org.parasift.classify.Verdict;

/**
 * Scores an exact copy of an earlier paragraph as spam.
 *
 * @param outputLayer an uncalibrated layer with the labels of the text model
 */
public record RepeatScorer(OutputLayer outputLayer) implements UnitScorer {
    /** A probability of 0.98. Almost all such copies in the training data are labelled spam. */
    private static final double LOG_ODDS = 4;

    @Override
    public boolean score(int unit, double[] into) {
        into[0] = LOG_ODDS;
        return true;
    }

    @Override
    public Basis basis(int unit) {
        return Basis.PARAGRAPH;
    }

    @Override
    public Explanation explain(Verdict verdict, int unit, int output) {
        List<Reason> reasons = List.of(new Reason("bias", 1, 0), new Reason("repetition:equal", 1, LOG_ODDS));
        return new Explanation(verdict, outputLayer.labels().get(1), output, LOG_ODDS, reasons);
    }
}
