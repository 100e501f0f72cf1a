package org.parasift.classify.internal.parts.words;

import java.util.function.LongToDoubleFunction;
import org.parasift.classify.internal.math.weights.LinearWeights;

/**
 * The weights of a model that selects one label. Only differences between the labels' scores count there, so each weight is
 * taken relative to the feature's mean. Those of naive Bayes, for example, are all negative.
 */
public final class ContrastWeights implements KeyWeights {
    private final LinearWeights weights;

    /** By row; empty if one column holds the difference between two labels. */
    private final float[] means;

    public ContrastWeights(LinearWeights weights) {
        this.weights = weights;
        this.means = new float[weights.outputs() == 1 ? 0 : weights.rows()];
        for (int row = 0; row < means.length; row++) {
            double sum = 0;
            for (int column = 0; column < weights.outputs(); column++) {
                sum += weights.weight(row, column);
            }
            means[row] = (float) (sum / weights.outputs());
        }
    }

    @Override
    public boolean has(long key) {
        return weights.has(key);
    }

    @Override
    public LongToDoubleFunction of(int label) {
        if (weights.outputs() == 1) {
            return key -> (label == 0 ? -1 : 1) * weights.weightOf(key, 0);
        }
        return key -> {
            int row = weights.table().row(key);
            return row < 0 ? 0 : weights.weight(row, label) - means[row];
        };
    }
}
