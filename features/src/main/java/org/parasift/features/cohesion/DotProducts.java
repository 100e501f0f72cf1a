package org.parasift.features.cohesion;

/**
 * The dot products of the paragraph vectors of an article with each other and with the sum of all prose. Each two are
 * multiplied once; products of sums of vectors are sums of these products, so that no vectors need to be added. Reusable and not
 * thread-safe.
 */
public final class DotProducts {
    /** In articles of so many paragraphs, or fewer, all are multiplied with each other. */
    private static final int ALL = 64;

    /** A difference of squares that is a smaller part of them than this is taken for a rounding error of single precision. */
    private static final double LEAST = 1e-6;

    private final int reach;
    /** The products of each paragraph with itself, the one before, and so on: {@link #width} of them. */
    private float[] products = new float[0];

    private int width;
    private double[] withProse = new double[0];
    private double proseSquare;

    /** In long articles, paragraphs up to the distance {@code reach} are multiplied. */
    DotProducts(int reach) {
        this.reach = reach;
    }

    /** Multiplies the vectors of an article; {@code prose} is the sum of those of prose. */
    void find(float[][] vectors, int paragraphs, float[] prose) {
        width = paragraphs <= ALL ? paragraphs : reach + 1;
        if (products.length < paragraphs * width) {
            products = new float[Math.max(paragraphs * width, 2 * products.length)];
        }
        if (withProse.length < paragraphs) {
            withProse = new double[Math.max(paragraphs, 2 * withProse.length)];
        }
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

    /** Whether {@link #of} can be asked for paragraphs at a distance. */
    boolean knows(int distance) {
        return distance < width;
    }

    /** The product of two paragraphs. */
    double of(int p, int q) {
        return products[Math.max(p, q) * width + Math.abs(p - q)];
    }

    /** The product of the sum of some paragraphs with the sum of others, or the same. */
    double ofSums(int[] some, int from, int to, int[] others, int otherFrom, int otherTo) {
        double sum = 0;
        for (int i = from; i < to; i++) {
            for (int j = otherFrom; j < otherTo; j++) {
                sum += of(some[i], others[j]);
            }
        }
        return sum;
    }

    /** The product of a paragraph with the sum of all prose. */
    double withProse(int p) {
        return withProse[p];
    }

    /**
     * The squared length of the sum of all prose but some. The sum of those left out is given by its products with all prose
     * and with itself. It is 0 if so little is left that the difference is nothing but rounding.
     */
    double squareOfRest(double takenWithProse, double takenSquare) {
        double square = proseSquare - 2 * takenWithProse + takenSquare;
        return square > LEAST * (proseSquare + takenSquare) ? square : 0;
    }

    /** The cosine of two vectors by their product and their squared lengths, or 0 if one of these is 0. */
    static float cosine(double product, double square, double otherSquare) {
        if (square <= 0 || otherSquare <= 0) {
            return 0;
        }
        return (float) Math.max(-1, Math.min(1, product / Math.sqrt(square * otherSquare)));
    }

    static void add(float[] from, float[] into) {
        for (int d = 0; d < into.length; d++) {
            into[d] += from[d];
        }
    }

    /** The dot product of two vectors. Four sums side by side, since one alone waits for each addition. */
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
