package org.parasift.classify.internal.network;

import org.parasift.features.text.Buffers;

/**
 * Multiplies a vector by a matrix, as a sum of rows. Owned by one thread.
 *
 * <p>The JIT compiler vectorizes this form but not a dot product, and the result does not depend on the vector width. Zero
 * factors, which are half of those after a ReLU, are skipped.
 */
public final class RowProducts {
    private int[] used = {};
    private float[] factors = {};

    public RowProducts() {}

    /** Adds {@code vector[i] * rows[i]} to the first {@code width} values of an array, for each i below {@code count}. */
    public void add(float[] vector, float[][] rows, int count, float[] into, int width) {
        used = Buffers.fit(used, count + 1);
        factors = Buffers.fit(factors, count + 1);
        int size = 0;
        for (int i = 0; i < count; i++) {
            used[size] = i;
            factors[size] = vector[i];
            // Adds 1 unless the factor is zero. A branch would be mispredicted half of the time.
            size += -(Float.floatToRawIntBits(vector[i]) & Integer.MAX_VALUE) >>> 31;
        }
        used[size] = 0;
        factors[size] = 0;
        for (int i = 0; i < size; i += 2) {
            addTwo(factors[i], rows[used[i]], factors[i + 1], rows[used[i + 1]], into, width);
        }
    }

    /** Four or eight rows per loop are slower on JDK 17 with AVX2. */
    private static void addTwo(
            float first, float[] firstRow, float second, float[] secondRow, float[] into, int width) {
        for (int j = 0; j < width; j++) {
            into[j] += first * firstRow[j] + second * secondRow[j];
        }
    }
}
