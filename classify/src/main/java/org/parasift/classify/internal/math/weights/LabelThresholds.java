package org.parasift.classify.internal.math.weights;

import java.math.BigDecimal;
import java.util.List;

/**
 * Selects a label from the probabilities of all labels.
 *
 * <p>A label with a {@linkplain FixedThresholds fixed threshold} is selected if it reaches it; of several, the most
 * probable one. Otherwise, the choice falls on the remaining label whose probability is highest in proportion to its
 * relative threshold. If those sum to 1, one of two labels is therefore selected as soon as it exceeds its own. If every
 * label has a fixed threshold and none reaches it, the one that comes closest in proportion is selected.
 *
 * @param values one relative threshold per label, or none to select the most probable label
 * @param fixed the thresholds that the user has set
 */
public record LabelThresholds(List<Double> values, FixedThresholds fixed) {

    public static final LabelThresholds NONE = new LabelThresholds(List.of());

    public LabelThresholds {
        values = List.copyOf(values);
        for (double value : values) {
            if (!(value > 0 && value < 1)) {
                throw new IllegalArgumentException("label threshold " + value + " (expected between 0 and 1)");
            }
        }
    }

    /** Creates relative thresholds only. */
    public LabelThresholds(List<Double> values) {
        this(values, FixedThresholds.NONE);
    }

    /** Fixes the threshold of one of this many labels. Of two labels, the other one loses its fixed threshold. */
    public LabelThresholds withFixed(int label, double probability, int labels) {
        return new LabelThresholds(values, (labels == 2 ? FixedThresholds.NONE : fixed).with(label, probability));
    }

    /** Returns the index of the selected label; the first one in a tie. Allocates nothing. */
    public int select(double[] probabilities) {
        int reached = fixed.mostProbableReached(probabilities);
        if (reached >= 0) {
            return reached;
        }
        boolean allFixed = fixed.count() == probabilities.length;
        int best = 0;
        double highest = Double.NEGATIVE_INFINITY;
        for (int i = 0; i < probabilities.length; i++) {
            double threshold = allFixed ? fixed.of(i) : values.isEmpty() ? 1 : values.get(i);
            double ratio = probabilities[i] / threshold;
            if (ratio > highest && (allFixed || !fixed.has(i))) {
                best = i;
                highest = ratio;
            }
        }
        return best;
    }

    /**
     * Returns the default threshold for removing one of this many labels. It follows a fixed threshold. Otherwise, one of
     * two labels is removed only if it is also selected.
     */
    public double dropThreshold(int label, int labels) {
        if (fixed.has(label)) {
            return fixed.of(label);
        }
        if (labels == 2 && fixed.has(1 - label)) {
            // Decimal arithmetic gives 0.3 for 0.7, not 0.30000000000000004.
            return BigDecimal.ONE
                    .subtract(BigDecimal.valueOf(fixed.of(1 - label)))
                    .doubleValue();
        }
        return dropThreshold(label);
    }

    /** Returns the threshold for removing a label that follows from the relative thresholds alone. */
    public double dropThreshold(int label) {
        return values.size() == 2 ? Math.max(0.5, roundedUp(values.get(label) / (values.get(0) + values.get(1)))) : 0.5;
    }

    /** Reports print a drop threshold in full. */
    private static double roundedUp(double threshold) {
        return Math.ceil(threshold * 10_000) / 10_000;
    }
}
