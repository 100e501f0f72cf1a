package org.parasift.classify.internal.parts.topic;

import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;

/** The highest-weighted words of a story, as a sparse vector of unit length with ascending keys. Immutable. */
public final class TopicTerms {
    /** Bounds the size of a model, and the time to compare an article with its examples. */
    private static final int MAX_TERMS = 64;

    private final long[] keys;
    private final float[] values;

    private TopicTerms(long[] keys, float[] values) {
        this.keys = keys;
        this.values = values;
    }

    /** Selects the terms from distinct keys in any order, and their weights. */
    public static TopicTerms of(long[] keys, double[] weights) {
        int[] selected = IntStream.range(0, keys.length)
                .filter(i -> weights[i] > 0)
                .boxed()
                .sorted(Comparator.<Integer>comparingDouble(i -> -weights[i]).thenComparingLong(i -> keys[i]))
                .limit(MAX_TERMS)
                .sorted(Comparator.comparingLong(i -> keys[i]))
                .mapToInt(Integer::intValue)
                .toArray();
        double squares = 0;
        for (int i : selected) {
            squares += weights[i] * weights[i];
        }
        float[] values = new float[selected.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) (weights[selected[i]] / Math.sqrt(squares));
        }
        return new TopicTerms(Arrays.stream(selected).mapToLong(i -> keys[i]).toArray(), values);
    }

    public int size() {
        return keys.length;
    }

    public long key(int i) {
        return keys[i];
    }

    public float value(int i) {
        return values[i];
    }

    void write(ModelWriter to) throws IOException {
        to.writeInt(keys.length);
        to.writeEach(keys.length, i -> to.writeLong(keys[i]));
        to.writeEach(keys.length, i -> to.writeFloat(values[i]));
    }

    static TopicTerms read(ModelReader from) {
        long[] keys = from.readLongs(from.readInt("topic terms"), "topic terms");
        float[] values = from.readFloats(keys.length, "values of topic terms");
        for (int i = 0; i < keys.length; i++) {
            if ((i > 0 && keys[i - 1] >= keys[i]) || !(values[i] >= 0 && values[i] <= 1)) {
                throw new IllegalArgumentException(
                        "topic term " + i + " (expected ascending keys, and values from 0 to 1)");
            }
        }
        return new TopicTerms(keys, values);
    }
}
