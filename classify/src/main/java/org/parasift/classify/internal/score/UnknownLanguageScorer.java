package org.parasift.classify.internal.score;

import java.util.List;
import org.parasift.classify.Basis;
import org.parasift.classify.Explanation;
import org.parasift.classify.Reason;
import org.parasift.classify.Verdict;

/**
 * Gives even odds to text in a language that the model cannot classify.
 *
 * @param outputLayer an uncalibrated layer with the labels of the text model
 * @param cause {@link Basis#UNKNOWN_LANGUAGE} or {@link Basis#WRONG_CHARSET}
 */
public record UnknownLanguageScorer(OutputLayer outputLayer, Basis cause) implements UnitScorer {
    /** Creates a scorer with the labels of a text model. */
    public static UnknownLanguageScorer of(TextModel model) {
        return new UnknownLanguageScorer(
                OutputLayer.logistic(model.outputLayer().labels()), Basis.UNKNOWN_LANGUAGE);
    }

    @Override
    public boolean score(int unit, double[] into) {
        into[0] = 0;
        return true;
    }

    @Override
    public Basis basis(int unit) {
        return cause;
    }

    @Override
    public Explanation explain(Verdict verdict, int unit, int output) {
        String name = cause == Basis.WRONG_CHARSET ? "wrong charset" : "unknown language";
        return new Explanation(verdict, verdict.label(), output, 0, List.of(new Reason(name, 1, 0)));
    }
}
