package org.parasift.classify;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Explains a prediction as a sum of contributions. With two labels, the score is the log-odds of {@code label}; with
 * more, it is the score of {@code label} before the link function.
 *
 * @param verdict the prediction
 * @param label the label that positive contributions support
 * @param output the zero-based index of the explained score; the highest one, if the model has several scores for spam
 * @param score the score before the link function and calibration
 * @param reasons the contributions, starting with the bias; summed in this order, they equal the score
 */
public record Explanation(Verdict verdict, String label, int output, double score, List<Reason> reasons) {
    private static final int PRINTED = 10;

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

    /** Returns the prediction and the score on one line, followed by a line for each of the strongest contributions. */
    @Override
    public String toString() {
        if (reasons.isEmpty()) {
            return verdict.toString();
        }
        StringBuilder text =
                new StringBuilder(String.format(Locale.ROOT, "%s, score %+.3f for %s", verdict, score, label));
        List<Reason> sorted = strongest(reasons.size());
        List<Reason> rest = sorted.subList(Math.min(PRINTED, sorted.size()), sorted.size());
        sorted.stream().limit(PRINTED).forEach(reason -> text.append(line(reason.contribution(), reason.feature())));
        if (!rest.isEmpty()) {
            text.append(line(rest.stream().mapToDouble(Reason::contribution).sum(), "(" + rest.size() + " more)"));
        }
        return text.toString();
    }

    private static String line(double contribution, String name) {
        return "\n" + String.format(Locale.ROOT, "%+8.3f  %s", contribution, name);
    }
}
