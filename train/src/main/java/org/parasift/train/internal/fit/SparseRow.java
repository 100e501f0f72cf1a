package org.parasift.train.internal.fit;

import de.bwaldvogel.liblinear.FeatureNode;
import java.util.Arrays;

/** The values of one example of a {@link LogisticRegression}, by column. Owned by one thread. */
public final class SparseRow {
    private int[] columns = new int[16];
    private double[] values = new double[columns.length];
    private int size;

    /** Adds the value of a column that has none yet, and returns this row. Columns count from 0, in any order. */
    public SparseRow put(int column, double value) {
        if (size == columns.length) {
            columns = Arrays.copyOf(columns, 4 * size);
            values = Arrays.copyOf(values, 4 * size);
        }
        columns[size] = column;
        values[size++] = value;
        return this;
    }

    /** Returns the dot product with weights by column. */
    public double dot(double[] weights) {
        double sum = 0;
        for (int i = 0; i < size; i++) {
            sum += weights[columns[i]] * values[i];
        }
        return sum;
    }

    /** Returns the row as LibLinear reads it, with ascending columns that count from 1. The last element is left for the bias. */
    FeatureNode[] nodes() {
        long[] byColumn = new long[size];
        Arrays.setAll(byColumn, i -> (long) columns[i] << Integer.SIZE | i);
        Arrays.sort(byColumn);
        FeatureNode[] nodes = new FeatureNode[size + 1];
        for (int n = 0; n < size; n++) {
            int i = (int) byColumn[n];
            nodes[n] = new FeatureNode(columns[i] + 1, values[i]);
        }
        return nodes;
    }
}
