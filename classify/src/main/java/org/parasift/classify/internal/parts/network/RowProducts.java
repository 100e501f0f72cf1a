package org.parasift.classify.internal.parts.network;

import org.parasift.features.internal.text.Buffers;

/**
 * Multiplies a vector by a matrix, as a sum of rows. Owned by one thread.
 *
 * <p>The JIT compiler vectorizes this form but not a dot product, and the result does not depend on the vector width. Zero
 * factors, which are half of those after a ReLU, are skipped.
 */
public final class RowProducts {
    private static final int ROWS_AT_ONCE = 4;

    private int[] used = {};
    private float[] factors = {};

    public RowProducts() {}

    /** Adds {@code vector[i] * rows[i]} to the first {@code width} values of an array, for each i below {@code count}. */
    public void add(float[] vector, float[][] rows, int count, float[] into, int width) {
        used = Buffers.fit(used, count + ROWS_AT_ONCE);
        factors = Buffers.fit(factors, count + ROWS_AT_ONCE);
        int size = 0;
        for (int i = 0; i < count; i++) {
            used[size] = i;
            factors[size] = vector[i];
            // Adds 1 unless the factor is zero. A branch would be mispredicted half of the time.
            size += -(Float.floatToRawIntBits(vector[i]) & Integer.MAX_VALUE) >>> 31;
        }
        for (int i = size; i < size + ROWS_AT_ONCE; i++) {
            used[i] = 0;
            factors[i] = 0;
        }
        for (int i = 0; i < size; i += ROWS_AT_ONCE) {
            addFour(i, rows, into, width);
        }
    }

    /**
     * Adds the rows in pairs; trained weights depend on that order. Four rows per loop take 15% to 20% less time than two.
     * See NetworkBench.
     */
    private void addFour(int first, float[][] rows, float[] into, int width) {
        float a = factors[first];
        float b = factors[first + 1];
        float c = factors[first + 2];
        float d = factors[first + 3];
        float[] rowA = rows[used[first]];
        float[] rowB = rows[used[first + 1]];
        float[] rowC = rows[used[first + 2]];
        float[] rowD = rows[used[first + 3]];
        for (int j = 0; j < width; j++) {
            into[j] = (into[j] + (a * rowA[j] + b * rowB[j])) + (c * rowC[j] + d * rowD[j]);
        }
    }
}
