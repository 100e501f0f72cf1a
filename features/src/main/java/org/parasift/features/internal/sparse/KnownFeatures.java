package org.parasift.features.internal.sparse;

import org.parasift.features.internal.hash.KeyIndex;
import org.parasift.features.internal.text.Buffers;

/** The features of a {@link FeatureBuffer} that a table has, in their order. Reusable; owned by one thread. */
public final class KnownFeatures {
    private int[] rows = {};
    private float[] values = {};
    private int size;

    KnownFeatures() {}

    /** Keeps the features whose lookup in an index succeeded. */
    void select(KeyIndex index, long[] entries, float[] allValues, int count) {
        rows = Buffers.fit(rows, count);
        values = Buffers.fit(values, count);
        int kept = 0;
        for (int i = 0; i < count; i++) {
            int row = index.foundRow(entries[i]) - 1;
            rows[kept] = row;
            values[kept] = allValues[i];
            // Whether a feature is known is unpredictable, so the next one overwrites it in place of a branch.
            kept += ~row >>> 31;
        }
        size = kept;
    }

    public int size() {
        return size;
    }

    /** Returns the row of each feature, in an array that may be longer and must not be modified. */
    public int[] rows() {
        return rows;
    }

    /** Returns the value of each feature, in an array that may be longer and must not be modified. */
    public float[] values() {
        return values;
    }
}
