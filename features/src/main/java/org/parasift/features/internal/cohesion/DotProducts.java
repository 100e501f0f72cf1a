package org.parasift.features.internal.cohesion;

import org.parasift.features.internal.text.Buffers;

/**
 * Caches the dot products of an article's paragraph vectors with each other and with the sum of all prose. Products of
 * sums of vectors are derived from these, so no vectors need to be added. Reusable and not thread-safe.
 */
public final class DotProducts {
    /** All pairs are multiplied in articles of up to this many paragraphs. */
    private static final int MAX_ALL_PAIRS = 64;

    /** A difference of squares below this fraction of their sum is treated as single-precision rounding error. */
    private static final double TOLERANCE = 1e-6;

    private final int reach;
    /** Holds {@link #width} products per paragraph: with itself, with the previous paragraph, and so on. */
    private float[] products = new float[0];

    private int width;
    private double[] withProse = new double[0];
    private double proseSquare;

    /** Creates a cache that, in long articles, covers paragraphs up to {@code reach} apart. */
    DotProducts(int reach) {
        this.reach = reach;
    }

    /** Multiplies the vectors of an article. {@code prose} is the sum of the prose paragraphs' vectors. */
    void find(float[][] vectors, int paragraphs, float[] prose) {
        width = paragraphs <= MAX_ALL_PAIRS ? paragraphs : reach + 1;
        products = Buffers.fit(products, paragraphs * width);
        withProse = Buffers.fit(withProse, paragraphs);
        proseSquare = dot(prose, prose);
        for (int p = 0; p < paragraphs; p++) {
            float[] vector = vectors[p];
            withProse[p] = dot(vector, prose);
            int row = p * width;
            for (int back = Math.min(p, width - 1); back >= 0; back--) {
                products[row + back] = dot(vector, vectors[p - back]);
            }
        }
    }

    /** Tests whether {@link #of} is available for paragraphs this far apart. */
    boolean knows(int distance) {
        return distance < width;
    }

    double of(int p, int q) {
        return products[Math.max(p, q) * width + Math.abs(p - q)];
    }

    /** Returns the dot product of the sums of two groups of paragraphs, which may be the same. */
    double ofSums(int[] some, int from, int to, int[] others, int otherFrom, int otherTo) {
        double sum = 0;
        for (int i = from; i < to; i++) {
            for (int j = otherFrom; j < otherTo; j++) {
                sum += of(some[i], others[j]);
            }
        }
        return sum;
    }

    /** Returns the dot product of a paragraph with the sum of all prose. */
    double withProse(int p) {
        return withProse[p];
    }

    /**
     * Returns the squared length of the sum of all prose except an excluded part, or 0 if only rounding error remains.
     * The part is given by its dot products with all prose and with itself.
     */
    double squareOfRest(double takenWithProse, double takenSquare) {
        double square = proseSquare - 2 * takenWithProse + takenSquare;
        return square > TOLERANCE * (proseSquare + takenSquare) ? square : 0;
    }

    /** Computes a cosine from a dot product and two squared lengths. Returns 0 if either length is 0. */
    static float cosine(double product, double square, double otherSquare) {
        if (square <= 0 || otherSquare <= 0) {
            return 0;
        }
        return (float) Math.clamp(product / Math.sqrt(square * otherSquare), -1, 1);
    }

    static void add(float[] from, float[] into) {
        for (int d = 0; d < into.length; d++) {
            into[d] += from[d];
        }
    }

    /** Computes a dot product. It uses four accumulators, because a single one would wait for each addition. */
    public static float dot(float[] one, float[] other) {
        float a = 0;
        float b = 0;
        float c = 0;
        float e = 0;
        int d = 0;
        for (; d < one.length - 3; d += 4) {
            a += one[d] * other[d];
            b += one[d + 1] * other[d + 1];
            c += one[d + 2] * other[d + 2];
            e += one[d + 3] * other[d + 3];
        }
        for (; d < one.length; d++) {
            a += one[d] * other[d];
        }
        return (a + b) + (c + e);
    }
}
