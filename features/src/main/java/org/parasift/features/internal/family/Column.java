package org.parasift.features.internal.family;

import java.util.Arrays;
import org.parasift.features.internal.hash.FeatureKeys;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.KeyNames;

/**
 * A dense feature: a named number that every paragraph has.
 *
 * <p>Tree models read the number. Linear models read one indicator for each limit that the number is below, such as {@code
 * shape:chars<40}. A column without limits is itself an indicator, present when it is not zero. The dimensions of a
 * pretrained vector are the exception: linear models read their values, under the names of their columns.
 */
public final class Column {
    private final String name;
    private final float[] limits;
    private final String[] flagNames;
    private final long[] flagKeys;

    private Column(String name, float[] limits) {
        this.name = name;
        this.limits = limits;
        this.flagNames = new String[Math.max(1, limits.length)];
        Arrays.setAll(flagNames, i -> limits.length == 0 ? name : name + "<" + readable(limits[i]));
        this.flagKeys = Arrays.stream(flagNames).mapToLong(FeatureKeys::of).toArray();
    }

    /** Creates a column without limits, for indicators or for numbers that are usually 0. */
    static Column flag(String name) {
        return new Column(name, new float[0]);
    }

    /** Creates a column with ascending limits. */
    static Column number(String name, double... limits) {
        if (limits.length == 0) {
            throw new IllegalArgumentException(name + " needs at least one limit");
        }
        float[] floats = new float[limits.length];
        for (int i = 0; i < limits.length; i++) {
            floats[i] = (float) limits[i];
        }
        return new Column(name, floats);
    }

    /** {@return the name, such as {@code shape:chars}} */
    public String name() {
        return name;
    }

    /** Adds the indicator features of a value. */
    public void flags(float value, FeatureBuffer into) {
        if (limits.length == 0) {
            if (value != 0) {
                into.add(flagKeys[0], 1);
            }
            return;
        }
        for (int i = limits.length - 1; i >= 0 && value < limits[i]; i--) {
            into.add(flagKeys[i], 1);
        }
    }

    /** Adds the names of all indicator features. */
    public void names(KeyNames into) {
        for (int i = 0; i < flagKeys.length; i++) {
            into.put(flagKeys[i], flagNames[i]);
        }
    }

    @Override
    public String toString() {
        return name + Arrays.toString(limits);
    }

    private static String readable(float limit) {
        if (limit == Math.rint(limit)) {
            return String.valueOf((int) limit);
        }
        // String.format would load locale data and slow down start-up.
        long hundredths = Math.round(100.0 * Math.abs(limit));
        return (limit < 0 ? "-" : "") + hundredths / 100 + "." + hundredths / 10 % 10 + hundredths % 10;
    }
}
