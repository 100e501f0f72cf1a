package org.parasift.classify;

import java.util.Comparator;
import java.util.List;

/**
 * Explains a prediction as a sum of contributions. With two labels, the score is the log-odds of {@code label}; with
 * more, it is the score of {@code label} before the link function.
 *
 * @param verdict the prediction
 * @param label the label that positive contributions support
 * @param output the zero-based index of the explained score; with {@code Link.EITHER}, the highest score
 * @param score the score before the link function and calibration
 * @param reasons the contributions, starting with the bias; summed in this order, they equal the score
 */
public record Explanation(Verdict verdict, String label, int output, double score, List<Reason> reasons) {
    /**
     * Creates an explanation with a copy of the reasons.
     *
     * @param verdict the prediction
     * @param label the label that positive contributions support
     * @param output the index of the explained score
     * @param score the score
     * @param reasons the contributions
     */
    public Explanation {
        reasons = List.copyOf(reasons);
    }

    /**
     * Selects the contributions with the largest absolute values.
     *
     * @param count the maximum number to return
     * @return the contributions, largest first
     */
    public List<Reason> strongest(int count) {
        return reasons.stream()
                .sorted(Comparator.comparingDouble((Reason reason) -> -Math.abs(reason.contribution()))
                        .thenComparing(Reason::feature))
                .limit(count)
                .toList();
    }
}
