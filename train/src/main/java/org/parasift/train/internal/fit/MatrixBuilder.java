package org.parasift.train.internal.fit;

import java.util.List;
import org.parasift.train.internal.solver.FeatureMatrix;

/** Collects the rows of a {@link FeatureMatrix} in any order, and replaces their keys with column numbers. Thread-safe. */
final class MatrixBuilder {

    private final KeyNumbers numbers = new KeyNumbers();
    private final int[][] columns;
    private final float[][] values;

    /** The distinct keys of a row, and their values. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Row(long[] keys, float[] values) {}

    MatrixBuilder(int rows) {
        this.columns = new int[rows][];
        this.values = new float[rows][];
    }

    /** Sets consecutive rows. */
    synchronized void put(int first, List<Row> rows) {
        for (int r = 0; r < rows.size(); r++) {
            columns[first + r] = numbered(rows.get(r).keys);
            values[first + r] = rows.get(r).values;
        }
    }

    private int[] numbered(long[] keys) {
        int[] own = new int[keys.length];
        for (int i = 0; i < own.length; i++) {
            own[i] = numbers.number(keys[i]);
        }
        return own;
    }

    /** Joins all rows. The columns are in the order in which they came, until {@link FeatureMatrix#withColumns} sorts them. */
    synchronized FeatureMatrix build(List<String> labels, int[] label, int[] group) {
        int[] start = new int[columns.length + 1];
        for (int r = 0; r < columns.length; r++) {
            start[r + 1] = Math.addExact(start[r], columns[r].length);
        }
        int[] column = new int[start[columns.length]];
        float[] value = new float[column.length];
        for (int r = 0; r < columns.length; r++) {
            System.arraycopy(columns[r], 0, column, start[r], columns[r].length);
            System.arraycopy(values[r], 0, value, start[r], values[r].length);
        }
        return new FeatureMatrix(labels, label, group, start, column, value, numbers.keys(), null);
    }
}
