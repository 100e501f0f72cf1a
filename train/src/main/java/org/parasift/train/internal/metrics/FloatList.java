package org.parasift.train.internal.metrics;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;

/** An immutable list of doubles that is backed by floats, so that an element takes 4 bytes instead of about 24. */
public final class FloatList extends AbstractList<Double> implements RandomAccess {
    /** Up to this many probabilities per row, memory matters less than repeating a classifier's output exactly. */
    private static final int MAX_EXACT = 100;

    private final float[] values;

    private FloatList(float[] values) {
        this.values = values;
    }

    /** Wraps an array without copying it. The caller must not change the array afterwards. */
    public static FloatList of(float[] values) {
        return new FloatList(values);
    }

    /** Returns an immutable list of the values, which are rounded to floats only if there are many. */
    public static List<Double> compact(double[] values) {
        if (values.length <= MAX_EXACT) {
            return List.copyOf(Arrays.stream(values).boxed().toList());
        }
        float[] rounded = new float[values.length];
        for (int i = 0; i < values.length; i++) {
            rounded[i] = (float) values[i];
        }
        return new FloatList(rounded);
    }

    /** Fills an array from any list of doubles. */
    public static void copy(List<Double> list, double[] into) {
        for (int i = 0; i < into.length; i++) {
            into[i] = get(list, i);
        }
    }

    /** Returns an element of any list of doubles, without boxing it if the list is of this class. */
    public static double get(List<Double> list, int index) {
        return list instanceof FloatList floats ? floats.values[index] : list.get(index);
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
