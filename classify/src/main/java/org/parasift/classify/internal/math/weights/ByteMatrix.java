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
        int columns = scales.length;
        if (columns < BLOCK) {
            for (int column = 0; column < columns; column++) {
                into[column] = scoreOne(bias, features, column);
            }
            return;
        }
        for (int column = 0; column < columns; column += BLOCK) {
            scoreBlock(bias, features, Math.min(column, columns - BLOCK), into); // the last two may overlap
        }
    }

    private double scoreOne(double[] bias, KnownFeatures features, int column) {
        int[] rows = features.rows();
        float[] values = features.values();
        double score = bias[column];
        for (int i = 0, size = features.size(); i < size; i++) {
            score += (double) values[i] * (scales[column] * level(rows[i] * scales.length + column));
        }
        return score;
    }

    /** Scores four columns at once. The sums stay in registers, and their additions overlap. */
    private void scoreBlock(double[] bias, KnownFeatures features, int column, double[] into) {
        int[] rows = features.rows();
        float[] values = features.values();
        double a = bias[column];
        double b = bias[column + 1];
        double c = bias[column + 2];
        double d = bias[column + 3];
        float scaleA = scales[column];
        float scaleB = scales[column + 1];
        float scaleC = scales[column + 2];
        float scaleD = scales[column + 3];
        for (int i = 0, size = features.size(); i < size; i++) {
            double value = values[i];
            int at = rows[i] * scales.length + column;
            a += value * (scaleA * level(at));
            b += value * (scaleB * level(at + 1));
            c += value * (scaleC * level(at + 2));
            d += value * (scaleD * level(at + 3));
        }
        into[column] = a;
        into[column + 1] = b;
        into[column + 2] = c;
        into[column + 3] = d;
    }
}
