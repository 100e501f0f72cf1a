package org.parasift.classify.internal.math.weights;

import org.parasift.features.internal.sparse.FeatureBuffer;

/**
 * Stores 8-bit weights as a model file does, and scales them when they are used. They need no conversion on loading,
 * and a quarter of the memory of floats.
 */
final class ByteMatrix implements WeightMatrix {
    /** Converts bytes to floats, faster than a cast. */
    private static final float[] FLOATS = new float[1 << Byte.SIZE];

    static {
        for (int bits = 0; bits < FLOATS.length; bits++) {
            FLOATS[bits] = (byte) bits;
        }
    }

    private final float[] scales;
    private final byte[] levels;

    /** Takes one scale per column and row-major levels, without the row of zeros. */
    ByteMatrix(float[] scales, byte[] levels) {
        this.scales = scales;
        this.levels = new byte[scales.length + levels.length];
        System.arraycopy(levels, 0, this.levels, scales.length, levels.length);
        for (int column = 0; column < scales.length; column++) {
            requireFinite(column);
        }
    }

    private void requireFinite(int column) {
        if (Float.isFinite(scales[column] * Byte.MIN_VALUE)) {
            return;
        }
        WeightMatrix.requireFinite(scales[column]);
        for (int at = column; at < levels.length; at += scales.length) {
            WeightMatrix.requireFinite(scales[column] * level(at));
        }
    }

    @Override
    public float weight(int row, int column) {
        return scales[column] * level(row * scales.length + column);
    }

    private float level(int at) {
        return FLOATS[levels[at] & 0xFF];
    }

    @Override
    public void score(double[] bias, FeatureBuffer vector, double[] into) {
        int column = 0;
        for (; column + 2 < scales.length; column += 3) {
            scoreThree(bias, vector, column, into);
        }
        for (; column < scales.length; column++) {
            into[column] = scoreOne(bias, vector, column);
        }
    }

    private double scoreOne(double[] bias, FeatureBuffer vector, int column) {
        double score = bias[column];
        int size = vector.size();
        for (int i = 0; i < size; i++) {
            score += (double) vector.value(i) * weight(vector.row(i), column);
        }
        return score;
    }

    /** Scores three columns at once. The sums stay in registers, and their additions overlap. */
    private void scoreThree(double[] bias, FeatureBuffer vector, int column, double[] into) {
        double a = bias[column];
        double b = bias[column + 1];
        double c = bias[column + 2];
        float scaleA = scales[column];
        float scaleB = scales[column + 1];
        float scaleC = scales[column + 2];
        int size = vector.size();
        for (int i = 0; i < size; i++) {
            double value = vector.value(i);
            int at = vector.row(i) * scales.length + column;
            a += value * (scaleA * level(at));
            b += value * (scaleB * level(at + 1));
            c += value * (scaleC * level(at + 2));
        }
        into[column] = a;
        into[column + 1] = b;
        into[column + 2] = c;
    }
}
