package org.parasift.train.internal.fit;

import java.util.Arrays;
import java.util.function.IntFunction;
import org.tribuo.Example;
import org.tribuo.classification.Label;
import org.tribuo.impl.ArrayExample;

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

    /** Copies the columns, in the order in which they were added. */
    public int[] columns() {
        return Arrays.copyOf(columns, size);
    }

    /** Copies the values of the {@link #columns}. */
    public float[] values() {
        float[] copy = new float[size];
        for (int i = 0; i < size; i++) {
            copy[i] = (float) values[i];
        }
        return copy;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** Returns the row as a Tribuo example, given names that ascend with the columns. */
    Example<Label> example(Label label, IntFunction<String> names) {
        long[] byColumn = new long[size];
        Arrays.setAll(byColumn, i -> (long) columns[i] << Integer.SIZE | i);
        Arrays.sort(byColumn); // faster than Tribuo's sorting by name
        String[] ownNames = new String[size];
        double[] ownValues = new double[size];
        for (int n = 0; n < size; n++) {
            int i = (int) byColumn[n];
            ownNames[n] = names.apply(columns[i]);
            ownValues[n] = values[i];
        }
        return new ArrayExample<>(label, ownNames, ownValues);
    }
}
