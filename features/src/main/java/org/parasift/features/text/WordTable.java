package org.parasift.features.text;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.parasift.features.hash.KeyIndex;

/** Stores the learned idf and vector of each word, by {@link Stemmer stem}. Immutable and thread-safe. */
public final class WordTable {
    /** How many vectors are kept as floats: those of two in three words that an article has, in 0.5 MB. */
    private static final int READY = 2048;

    /** The float that each byte is: to look it up takes half the time of converting it. */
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
    /** The vectors of the most frequent words as floats, null for the others. */
    private final float[] @Nullable [] ready;

    /**
     * Takes over the arrays; they must not change afterwards.
     *
     * @param dimensions the length of the vectors; 0 if there are none
     * @param unknownIdf the idf of all other words
     * @param keys of the words, each once
     * @param idf of each word
     * @param scales what the bytes of each word's vector are multiplied with
     * @param vectors of the words, one after the other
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

    /** The length of the vectors; 0 if there are none. */
    public int dimensions() {
        return dimensions;
    }

    /** The idf of the word in a row, or of unknown words for row -1. */
    public float idf(int row) {
        return row < 0 ? unknownIdf : idf[row];
    }

    /** Writes the row of each of the words from one place to another, or -1. */
    void find(long[] words, int from, int to, long[] scratch, int[] into) {
        index.find(words, from, to, scratch);
        for (int i = from; i < to; i++) {
            into[i] = index.foundRow(scratch[i]) - 1;
        }
    }

    /** One number of a word's vector. */
    public float number(int row, int dimension) {
        return scales[row] * FLOATS[vectors[row * dimensions + dimension] & 0xFF];
    }

    /** The vector of a frequent word, to be read only, or null: then {@link #vector} makes it. */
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
