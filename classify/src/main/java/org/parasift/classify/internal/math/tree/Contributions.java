package org.parasift.classify.internal.math.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.parasift.classify.Reason;

/** Splits one score of a row into a bias and the contribution of each column. They add up to the score exactly. */
public final class Contributions {
    /** Contributions are not spread if they would have to be scaled by so much or more, as where they nearly cancel. */
    private static final double MAX_SCALE = 4;

    private final List<String> columns;
    private final float[] row;
    private final double[] values;
    public double bias;

    public Contributions(Ensemble trees, float[] row, int output) {
        this.columns = trees.columns();
        this.row = row;
        this.values = new double[columns.size()];
        this.bias = trees.nodes().contributions(row, output, values);
    }

    /** Returns the score without the bias. */
    public double sum() {
        return Arrays.stream(values).sum();
    }

    /**
     * Moves the contributions of first-stage scores to the features behind them, so that explanations refer to the text.
     *
     * @param first the first stage, whose columns are followed by {@code count} columns with its scores
     * @param total the first-stage score that those contributions stand for
     */
    public void spread(Contributions first, int count, double total) {
        int own = first.values.length;
        double left = Arrays.stream(values, own, own + count).sum();
        double scale = left / total;
        if (scale > 0 && scale < MAX_SCALE) {
            Arrays.fill(values, own, own + count, 0);
            for (int c = 0; c < own; c++) {
                double part = TreeNodes.rounded(first.values[c] * scale);
                values[c] += part;
                left -= part;
            }
            bias += left;
        }
    }

    /** Returns a mutable list of the bias and the contributions other than 0. */
    public List<Reason> reasons() {
        List<Reason> reasons = new ArrayList<>(List.of(new Reason("bias", 1, bias)));
        for (int c = 0; c < values.length; c++) {
            if (values[c] != 0) {
                reasons.add(new Reason(columns.get(c), row[c], values[c]));
            }
        }
        return reasons;
    }
}
