package org.parasift.features.text;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.parasift.features.hash.KeyIndex;

/** Stores the learned idf and vector of each word, by {@link Stemmer stem}. Immutable and thread-safe. */
public final class WordTable {
    /** The number of vectors cached as floats. They cover two thirds of an article's words in 0.5 MB. */
    private static final int READY = 2048;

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
    /** The vectors of the most frequent words as floats, and null for other words. */
    private final float[] @Nullable [] ready;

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
        this.ready = new float[keys.length][];
        float[] sorted = idf.clone();
        Arrays.sort(sorted);
        int left = dimensions == 0 ? 0 : READY;
        for (int row = 0; row < keys.length && left > 0; row++) {
            if (idf[row] <= sorted[Math.min(READY, sorted.length) - 1]) {
                float[] floats = new float[dimensions];
                vector(row, floats);
                ready[row] = floats;
                left--;
            }
        }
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
        return scales[row] * FLOATS[vectors[row * dimensions + dimension] & 0xFF];
    }

    /** Returns the cached vector of a frequent word, which must not be modified, or null for other words. */
    public float @Nullable [] ready(int row) {
        return ready[row];
    }

    /** Writes a word's vector. */
    public void vector(int row, float[] into) {
        float scale = scales[row];
        int from = row * dimensions;
        for (int d = 0; d < into.length; d++) {
            into[d] = scale * FLOATS[vectors[from + d] & 0xFF];
        }
    }
}
