package org.parasift.features.internal.text;

import java.util.Arrays;
import org.parasift.features.internal.hash.KeyIndex;

/** Stores the learned idf and vector of each word, by {@link Stemmer stem}. Immutable and thread-safe. */
public final class WordTable {
    /** Converts bytes to floats. A lookup takes half the time of a cast. */
    private static final float[] FLOATS = new float[1 << Byte.SIZE];

    static {
        for (int bits = 0; bits < FLOATS.length; bits++) {
            FLOATS[bits] = (byte) bits;
        }
    }

    private final int dimensions;
    private final float unknownIdf;
    private final float[] idf;
    private final float[] scales;
    private final byte[] vectors;
    private final KeyIndex index;

    /**
     * Creates a table that takes ownership of the arrays.
     *
     * @param dimensions the dimension of the vectors, or 0 if there are none
     * @param unknownIdf the idf of unknown words
     * @param keys distinct word keys
     * @param scales the factor that converts each word's bytes to floats
     * @param vectors the quantized vectors, one after another
     */
    public WordTable(int dimensions, float unknownIdf, long[] keys, float[] idf, float[] scales, byte[] vectors) {
        this.dimensions = dimensions;
        this.unknownIdf = unknownIdf;
        this.idf = idf;
        this.scales = scales;
        this.vectors = vectors;
        this.index = new KeyIndex(keys);
    }

    /** Returns the dimension of the vectors, or 0 if there are none. */
    public int dimensions() {
        return dimensions;
    }

    /** Returns the idf of a row, or that of unknown words for row -1. */
    public float idf(int row) {
        return row < 0 ? unknownIdf : idf[row];
    }

    /** Writes the row of each word in a range, or -1 for an unknown word. */
    void find(long[] words, int from, int to, long[] scratch, int[] into) {
        index.find(words, from, to, scratch);
        for (int i = from; i < to; i++) {
            into[i] = index.foundRow(scratch[i]) - 1;
        }
    }

    /** Returns one component of a word's vector. */
    public float number(int row, int dimension) {
        return scales[row] * level(row, dimension);
    }

    /** Writes the sum of the vectors of the first {@code count} rows, added in order. */
    public void sum(int[] rows, int count, float[] into) {
        Arrays.fill(into, 0);
        int i = 0;
        for (; i + 3 < count; i += 4) {
            addFour(rows[i], rows[i + 1], rows[i + 2], rows[i + 3], into);
        }
        for (; i < count; i++) {
            for (int d = 0; d < dimensions; d++) {
                into[d] += number(rows[i], d);
            }
        }
    }

    /** Adds four words per pass, in order. The meaning features take 7% of the cleaning time instead of 9%. */
    private void addFour(int a, int b, int c, int e, float[] into) {
        float scaleA = scales[a];
        float scaleB = scales[b];
        float scaleC = scales[c];
        float scaleE = scales[e];
        for (int d = 0; d < dimensions; d++) {
            into[d] =
                    into[d] + scaleA * level(a, d) + scaleB * level(b, d) + scaleC * level(c, d) + scaleE * level(e, d);
        }
    }

    private float level(int row, int dimension) {
        return FLOATS[vectors[row * dimensions + dimension] & 0xFF];
    }
}
