package org.parasift.classify.internal.parts.segmenter;

import org.parasift.classify.internal.text.units.Gap;

/** Fills a row of dense features from left to right. */
public final class Row {
    private final float[] values;
    private int next;

    public Row(int size) {
        values = new float[size];
    }

    public Row add(double value) {
        values[next++] = (float) value;
        return this;
    }

    public Row add(boolean value) {
        return add(value ? 1 : 0);
    }

    public Row add(Gap gap) {
        return add(gap.lineBreak()).add(gap.opens()).add(gap.closes());
    }

    /** Leaves some features at 0. */
    void skip(int count) {
        next += count;
    }

    /** Returns the row, which must be full. */
    public float[] values() {
        if (next != values.length) {
            throw new IllegalStateException(next + " features (expected " + values.length + ")");
        }
        return values;
    }
}
