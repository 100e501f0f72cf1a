package org.parasift.features.internal.learned;

import java.util.Arrays;
import org.parasift.features.internal.cohesion.DotProducts;
import org.parasift.features.internal.text.Stemmer;
import org.parasift.features.internal.text.WordTable;

/**
 * The idf and embedding vector of each word, learned from a corpus. Words are identified by the hash of their {@link
 * Stemmer stem}. Immutable and thread-safe.
 */
public final class Lexicon {
    private final long[] keys;
    private final float[] scales;
    private final byte[] vectors;
    private final WordTable table;

    private Lexicon(int dimensions, float unknownIdf, long[] keys, float[] idf, float[] scales, byte[] vectors) {
        if (idf.length != keys.length
                || scales.length != keys.length
                || vectors.length != (long) keys.length * dimensions) {
            throw new IllegalArgumentException(keys.length + " words, " + idf.length + " idf weights, " + scales.length
                    + " scales, " + vectors.length + " bytes for " + dimensions + " dimensions");
        }
        requireFinite(unknownIdf);
        for (int i = 0; i < keys.length; i++) {
            requireFinite(idf[i]);
            requireFinite(scales[i]);
        }
        this.keys = keys;
        this.scales = scales;
        this.vectors = vectors;
        this.table = new WordTable(dimensions, unknownIdf, keys, idf, scales, vectors);
    }

    /**
     * Creates a lexicon and quantizes its vectors to 8 bits per dimension, with one scale per word.
     *
     * @param unknownIdf the idf of unknown words
     * @param keys distinct word keys; see {@link Stemmer#key}
     * @param idf the idf of each word
     * @param vectors one vector per word, all of one dimension; a paragraph's vector is their sum, so the norm weights
     *     a word
     * @return the lexicon
     */
    public static Lexicon learned(float unknownIdf, long[] keys, float[] idf, float[][] vectors) {
        int dimensions = vectors.length == 0 ? 0 : vectors[0].length;
        float[] scales = new float[keys.length];
        byte[] bytes = new byte[keys.length * dimensions];
        for (int word = 0; word < vectors.length; word++) {
            float max = 0;
            for (float value : vectors[word]) {
                max = Math.max(max, Math.abs(value));
            }
            scales[word] = max / 127;
            for (int d = 0; d < dimensions && max > 0; d++) {
                bytes[word * dimensions + d] = (byte) Math.round(vectors[word][d] / scales[word]);
            }
        }
        return new Lexicon(dimensions, unknownIdf, keys.clone(), idf.clone(), scales, bytes);
    }

    /**
     * {@return a lexicon restored from quantized vectors}
     *
     * @param dimensions the dimension of the vectors
     * @param unknownIdf the idf of unknown words
     * @param keys distinct word keys
     * @param idf the idf of each word
     * @param scales the scale of each word's vector
     * @param vectors the quantized vectors, one after another
     */
    public static Lexicon of(
            int dimensions, float unknownIdf, long[] keys, float[] idf, float[] scales, byte[] vectors) {
        return new Lexicon(dimensions, unknownIdf, keys.clone(), idf.clone(), scales.clone(), vectors.clone());
    }

    /** {@return the number of words} */
    public int size() {
        return keys.length;
    }

    /** {@return the dimension of the vectors, or 0 if there are none} */
    public int dimensions() {
        return table.dimensions();
    }

    /** {@return the idf of unknown words} */
    public float unknownIdf() {
        return table.idf(-1);
    }

    /**
     * {@return the key of a word}
     *
     * @param row the word's row
     */
    public long key(int row) {
        return keys[row];
    }

    /**
     * {@return the idf of a word}
     *
     * @param row the word's row, or -1 for an unknown word
     */
    public float idf(int row) {
        return table.idf(row);
    }

    /**
     * {@return the factor that converts a word's quantized vector to floats}
     *
     * @param row the word's row
     */
    public float scale(int row) {
        return scales[row];
    }

    /**
     * {@return a copy of a word's quantized vector}
     *
     * @param row the word's row
     */
    public byte[] vector(int row) {
        return Arrays.copyOfRange(vectors, row * dimensions(), (row + 1) * dimensions());
    }

    /**
     * {@return a dot product, computed exactly as the semantic features do}
     *
     * @param one a vector
     * @param other a vector of the same dimension
     */
    public static float dot(float[] one, float[] other) {
        return DotProducts.dot(one, other);
    }

    public WordTable table() {
        return table;
    }

    private static void requireFinite(float value) {
        if (!Float.isFinite(value)) {
            throw new IllegalArgumentException("lexicon value " + value + " (expected a finite number)");
        }
    }
}
