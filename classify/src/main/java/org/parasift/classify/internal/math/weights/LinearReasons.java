package org.parasift.classify.internal.math.weights;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongToDoubleFunction;
import org.parasift.classify.Reason;
import org.parasift.features.internal.recipe.TextTerms;

/** Explains a linear score by the {@link TextTerms} of a text. */
public final class LinearReasons {
    private LinearReasons() {}

    /** Returns a mutable list of the bias and the contributions other than 0. Summed in this order, they equal the score. */
    public static List<Reason> of(TextTerms terms, double bias, LongToDoubleFunction weights, double score) {
        double[] contributions = terms.contributions(weights);
        List<Reason> reasons = new ArrayList<>();
        for (int term = 0; term < contributions.length; term++) {
            if (contributions[term] != 0) {
                reasons.add(new Reason(terms.names().get(term), terms.value(term), contributions[term]));
            }
        }
        if (terms.isRegrouped()) {
            reasons.sort(Comparator.comparingDouble(reason -> -Math.abs(reason.contribution())));
        }
        reasons.addFirst(new Reason("bias", 1, bias));
        if (terms.isRegrouped()) {
            absorbRounding(reasons, score);
        }
        return reasons;
    }

    /**
     * Gives the rounding error of single precision to the last and weakest term. The terms before it are then close to the
     * score, which makes the subtraction exact, unless the score is even closer to 0 than that term.
     */
    private static void absorbRounding(List<Reason> reasons, double score) {
        Reason last = reasons.removeLast();
        reasons.add(new Reason(last.feature(), last.value(), score - sum(reasons)));
        double rest = score - sum(reasons);
        if (rest != 0) {
            reasons.add(new Reason("rounding", 1, rest));
        }
    }

    /** A stream would compensate for rounding, and so give another sum than a reader's loop. */
    private static double sum(List<Reason> reasons) {
        double sum = 0;
        for (Reason reason : reasons) {
            sum += reason.contribution();
        }
        return sum;
    }
}
