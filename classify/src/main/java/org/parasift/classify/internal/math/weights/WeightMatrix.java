package org.parasift.classify.internal.math.weights;

import org.parasift.features.internal.sparse.FeatureBuffer;

/** Holds one weight per feature and column. Row 0 has the zeros of unknown features. Immutable and thread-safe. */
interface WeightMatrix {
    float weight(int row, int column);

    /** Returns the row-major 8-bit weights before scaling, without row 0. They must not be modified. */
    byte[] levels(Quantization quantization);

    /** Writes each column's bias plus the sum of value times weight, for a vector whose rows have been looked up. */
    void score(double[] bias, FeatureBuffer vector, double[] into);

    static void requireFinite(double value) {
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException("weight " + value + " (expected a finite number)");
        }
    }
}
