package org.parasift.classify.internal.segmenter;

/** Fills a row of dense features from left to right. */
final class Row {
    private final float[] values;
    private int next;

    Row(int size) {
        values = new float[size];
    }

    Row add(double value) {
        values[next++] = (float) value;
        return this;
    }

    Row add(boolean value) {
        return add(value ? 1 : 0);
    }

    Row add(Gap gap) {
        return add(gap.lineBreak()).add(gap.opens()).add(gap.closes());
    }

    /** Leaves some features at 0. */
    void skip(int count) {
        next += count;
    }

    /** Returns the row, which must be full. */
    float[] values() {
        if (next != values.length) {
            throw new IllegalStateException(next + " features (expected " + values.length + ")");
        }
        return values;
    }
}
