package org.parasift.classify.internal.math.weights;

import org.parasift.features.internal.sparse.FeatureBuffer;

/** Stores weights in single precision. */
final class FloatMatrix implements WeightMatrix {
    private final int columns;
    private final float[] weights;

    /** Takes row-major weights after a row of zeros. */
    FloatMatrix(int columns, float[] weights) {
        for (float weight : weights) {
            WeightMatrix.requireFinite(weight);
        }
        this.columns = columns;
        this.weights = weights;
    }

    @Override
    public float weight(int row, int column) {
        return weights[row * columns + column];
    }

    @Override
    public byte[] levels(Quantization quantization) {
        byte[] levels = new byte[weights.length - columns];
        for (int start = 0; start < levels.length; start += columns) {
            for (int column = 0; column < columns; column++) {
                levels[start + column] = (byte) quantization.toByte(weights[columns + start + column], column);
            }
        }
        return levels;
    }

    @Override
    public void score(double[] bias, FeatureBuffer vector, double[] into) {
        int column = 0;
        for (; column + 3 < columns; column += 4) {
            scoreFour(bias, vector, column, into);
        }
        if (column + 1 < columns) {
            scoreTwo(bias, vector, column, into);
            column += 2;
        }
        for (; column < columns; column++) {
            into[column] = scoreOne(bias, vector, column);
        }
    }

    private double scoreOne(double[] bias, FeatureBuffer vector, int column) {
        double score = bias[column];
        int size = vector.size();
        for (int i = 0; i < size; i++) {
            score += (double) vector.value(i) * weights[vector.row(i) * columns + column];
        }
        return score;
    }

    /** Scores two columns at once, like {@link #scoreFour}. */
    private void scoreTwo(double[] bias, FeatureBuffer vector, int column, double[] into) {
        double a = bias[column];
        double b = bias[column + 1];
        int size = vector.size();
        for (int i = 0; i < size; i++) {
            double value = vector.value(i);
            int at = vector.row(i) * columns + column;
            a += value * weights[at];
            b += value * weights[at + 1];
        }
        into[column] = a;
        into[column + 1] = b;
    }

    /** Scores four columns at once. The sums stay in registers, and their additions overlap. */
    private void scoreFour(double[] bias, FeatureBuffer vector, int column, double[] into) {
        double a = bias[column];
        double b = bias[column + 1];
        double c = bias[column + 2];
        double d = bias[column + 3];
        int size = vector.size();
        for (int i = 0; i < size; i++) {
            double value = vector.value(i);
            int at = vector.row(i) * columns + column;
            a += value * weights[at];
            b += value * weights[at + 1];
            c += value * weights[at + 2];
            d += value * weights[at + 3];
        }
        into[column] = a;
        into[column + 1] = b;
        into[column + 2] = c;
        into[column + 3] = d;
    }
}
