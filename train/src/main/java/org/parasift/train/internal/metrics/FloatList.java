package org.parasift.train.internal.metrics;

import java.util.AbstractList;
import java.util.RandomAccess;

/** An immutable list of doubles that is backed by floats, so that an element takes 4 bytes instead of about 24. */
public final class FloatList extends AbstractList<Double> implements RandomAccess {
    private final float[] values;

    private FloatList(float[] values) {
        this.values = values;
    }

    /** Wraps an array without copying it. The caller must not change the array afterwards. */
    public static FloatList of(float[] values) {
        return new FloatList(values);
    }

    @Override
    public Double get(int index) {
        return (double) values[index];
    }

    @Override
    public int size() {
        return values.length;
    }
}
