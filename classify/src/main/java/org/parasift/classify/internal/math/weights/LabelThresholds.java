package org.parasift.classify.internal.math.weights;

import java.util.List;

/**
 * Selects the label whose probability is highest in proportion to its threshold. If the thresholds sum to 1, one of two
 * labels is therefore selected as soon as it exceeds its own.
 *
 * @param values one threshold per label, or none to select the most probable label
 */
public record LabelThresholds(List<Double> values) {

    public static final LabelThresholds NONE = new LabelThresholds(List.of());

    public LabelThresholds {
        values = List.copyOf(values);
        for (double value : values) {
            if (!(value > 0 && value < 1)) {
                throw new IllegalArgumentException("label threshold " + value + " (expected between 0 and 1)");
            }
        }
    }

    /** Returns the default threshold for removing a label. Of two labels, it is removed only if it is also selected. */
    public double dropThreshold(int label) {
        return values.size() == 2 ? Math.max(0.5, roundedUp(values.get(label) / (values.get(0) + values.get(1)))) : 0.5;
    }

    /** Reports print a drop threshold in full. */
    private static double roundedUp(double threshold) {
        return Math.ceil(threshold * 10_000) / 10_000;
    }

    /** Returns the index of the selected label; the first one in a tie. Allocates nothing. */
    public int select(double[] probabilities) {
        int best = 0;
        double highest = Double.NEGATIVE_INFINITY;
        for (int i = 0; i < probabilities.length; i++) {
            double ratio = values.isEmpty() ? probabilities[i] : probabilities[i] / values.get(i);
            if (ratio > highest) {
                best = i;
                highest = ratio;
            }
        }
        return best;
    }
}
