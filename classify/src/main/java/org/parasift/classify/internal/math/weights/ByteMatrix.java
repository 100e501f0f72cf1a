package org.parasift.classify.internal.math.weights;

import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.KnownFeatures;

/**
 * Stores 8-bit weights as a model file does, and scales them when they are used. They need no conversion on loading,
 * and a quarter of the memory of floats.
 */
final class ByteMatrix implements WeightMatrix {
    /** The number of columns that one pass over the features scores. */
    private static final int BLOCK = 4;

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
        this.levels = levels;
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
        return row == 0 ? 0 : scales[column] * level((row - 1) * scales.length + column);
    }

    private float level(int at) {
        return FLOATS[levels[at] & 0xFF];
    }

    @Override
    public byte[] levels(Quantization quantization) {
        return levels;
    }

    @Override
    public void score(double[] bias, FeatureBuffer vector, double[] into) {
        KnownFeatures features = vector.known();
        if (scales.length == 1) {
            into[0] = scoreOnlyColumn(bias[0], features);
            return;
        }
        for (int column = 0; column < scales.length; column += BLOCK) {
            scoreBlock(bias, features, column, into);
        }
    }

    private double scoreOnlyColumn(double bias, KnownFeatures features) {
        int[] rows = features.rows();
        float[] values = features.values();
        double score = bias;
        for (int i = 0, size = features.size(); i < size; i++) {
            score += (double) values[i] * (scales[0] * level(rows[i]));
        }
        return score;
    }

    /**
     * Scores four columns at once. The sums stay in registers, and their additions overlap. A block that lacks columns repeats
     * the last one.
     */
    private void scoreBlock(double[] bias, KnownFeatures features, int first, double[] into) {
        int[] rows = features.rows();
        float[] values = features.values();
        int columns = scales.length;
        int second = Math.min(first + 1, columns - 1);
        int third = Math.min(first + 2, columns - 1);
        int fourth = Math.min(first + 3, columns - 1);
        double a = bias[first];
        double b = bias[second];
        double c = bias[third];
        double d = bias[fourth];
        float scaleA = scales[first];
        float scaleB = scales[second];
        float scaleC = scales[third];
        float scaleD = scales[fourth];
        for (int i = 0, size = features.size(); i < size; i++) {
            double value = values[i];
            int start = rows[i] * columns;
            a += value * (scaleA * level(start + first));
            b += value * (scaleB * level(start + second));
            c += value * (scaleC * level(start + third));
            d += value * (scaleD * level(start + fourth));
        }
        into[first] = a;
        into[second] = b;
        into[third] = c;
        into[fourth] = d;
    }
}
