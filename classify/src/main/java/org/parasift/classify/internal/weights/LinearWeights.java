package org.parasift.classify.internal.weights;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Reason;
import org.parasift.features.FeatureNames;
import org.parasift.features.FeatureVector;
import org.parasift.features.Idf;
import org.parasift.features.KeyTable;

/**
 * Stores a linear model as one row of weights per key. A two-label model usually keeps only the difference, as one
 * column for the second label. Immutable and thread-safe.
 */
public final class LinearWeights {
    private final double[] bias;
    private final long[] keys;
    /** Row-major, with a leading row of zeros for unknown features. */
    private final float[] weights;

    private final Quantization quantization;
    private final KeyTable table;
    /** The copy of the weights inside the table, or null if there is none. */
    private final @Nullable InlineWeights inline;

    /**
     * Takes one bias per column, distinct keys in ascending unsigned order, and row-major weights after a row of zeros.
     *
     * @param bytes the quantized weights before scaling, without that row, or null if they are not available
     */
    public LinearWeights(
            double[] bias, long[] keys, float[] weights, byte @Nullable [] bytes, Quantization quantization) {
        requireValid(bias, keys, weights);
        this.bias = bias.clone();
        this.keys = keys;
        this.weights = weights;
        this.quantization = quantization;
        if (bytes != null && InlineWeights.fits(quantization)) {
            this.inline = new InlineWeights(quantization);
            this.table = InlineWeights.table(keys, bytes, quantization.keyBits());
        } else {
            this.inline = null;
            this.table = KeyTable.of(keys, quantization.keyBits());
        }
    }

    private LinearWeights(LinearWeights same, KeyTable table) {
        this.bias = same.bias;
        this.keys = same.keys;
        this.weights = same.weights;
        this.quantization = same.quantization;
        this.inline = null;
        this.table = table;
    }

    /** Creates a model from distinct keys in ascending unsigned order and row-major weights with one column per bias. */
    public static LinearWeights of(double[] bias, long[] keys, float[] weights, Quantization quantization) {
        float[] padded = new float[bias.length + weights.length];
        System.arraycopy(weights, 0, padded, bias.length, weights.length);
        return new LinearWeights(bias, keys, padded, InlineWeights.bytes(weights, quantization), quantization);
    }

    /** Creates a model from distinct keys in any order and row-major weights with one column per bias. */
    public static LinearWeights sorted(double[] bias, long[] keys, double[] weights) {
        int columns = bias.length;
        if (weights.length != (long) keys.length * columns) {
            throw new IllegalArgumentException(
                    weights.length + " weights for " + keys.length + " features of " + columns + " columns");
        }
        return sorted(bias, keys, i -> weights[i]);
    }

    /** Sorts rows by key, reading the weight of a row and column from index {@code row * bias.length + column}. */
    public static LinearWeights sorted(double[] bias, long[] keys, IntToDoubleFunction weights) {
        int columns = bias.length;
        int[] order = KeyTable.order(keys);
        long[] sortedKeys = new long[keys.length];
        float[] padded = new float[Math.multiplyExact(keys.length + 1, columns)];
        for (int i = 0; i < keys.length; i++) {
            int row = order[i];
            sortedKeys[i] = keys[row];
            for (int c = 0; c < columns; c++) {
                padded[(i + 1) * columns + c] = (float) weights.applyAsDouble(row * columns + c);
            }
        }
        return new LinearWeights(bias, sortedKeys, padded, null, Quantization.NONE);
    }

    /** Returns a copy that uses the idf's table if it has the same keys, so that one lookup serves both. */
    public LinearWeights sharing(Idf idf) {
        return hasKeysOf(idf) ? new LinearWeights(this, idf.table()) : this;
    }

    /** Tests whether the idf has the same keys in the same rows. */
    public boolean hasKeysOf(Idf idf) {
        boolean same = idf.size() == keys.length && idf.steps().keyBits() == quantization.keyBits();
        for (int i = 0; i < keys.length && same; i++) {
            same = idf.key(i) == keys[i];
        }
        return same;
    }

    public int outputs() {
        return bias.length;
    }

    /** Returns a copy of the biases. */
    public double[] biases() {
        return bias.clone();
    }

    public int rows() {
        return keys.length;
    }

    public long key(int row) {
        return keys[row];
    }

    public float weight(int row, int column) {
        return weights[(row + 1) * bias.length + column];
    }

    public boolean has(long key) {
        return table.row(key) >= 0;
    }

    /** Returns the weight of a feature, or 0 if it is unknown. */
    public float weightOf(long key, int column) {
        return weight(table.row(key), column);
    }

    public Quantization quantization() {
        return quantization;
    }

    public KeyTable table() {
        return table;
    }

    /** Tests whether the model knows any feature of a vector. */
    public boolean knowsAny(FeatureVector vector) {
        vector.find(table);
        for (int i = 0; i < vector.size(); i++) {
            if (vector.row(i) > 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns the terms that sum exactly to one column's score, starting with the bias. */
    public List<Reason> reasons(FeatureVector vector, FeatureNames names, int column) {
        List<Reason> reasons = new ArrayList<>();
        reasons.add(new Reason("bias", 1, bias[column]));
        for (int i = 0; i < vector.size(); i++) {
            double contribution = (double) vector.value(i) * weightOf(vector.key(i), column);
            if (contribution != 0) {
                reasons.add(new Reason(names.name(vector.key(i)), vector.value(i), contribution));
            }
        }
        return reasons;
    }

    /** Writes each column's score: its bias plus the sum of value times weight, in feature order. */
    public void score(FeatureVector vector, double[] into) {
        vector.find(table);
        if (inline != null) {
            inline.score(bias, vector, into);
            return;
        }
        int columns = bias.length;
        int column = 0;
        for (; column + 3 < columns; column += 4) {
            scoreFour(vector, column, into);
        }
        if (column + 1 < columns) {
            scoreTwo(vector, column, into);
            column += 2;
        }
        for (; column < columns; column++) {
            into[column] = scoreOne(vector, column);
        }
    }

    private double scoreOne(FeatureVector vector, int column) {
        double score = bias[column];
        int columns = bias.length;
        int size = vector.size();
        for (int i = 0; i < size; i++) {
            score += (double) vector.value(i) * weights[vector.row(i) * columns + column];
        }
        return score;
    }

    /** Scores two columns at once, like {@link #scoreFour}. */
    private void scoreTwo(FeatureVector vector, int column, double[] into) {
        double a = bias[column];
        double b = bias[column + 1];
        int columns = bias.length;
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
    private void scoreFour(FeatureVector vector, int column, double[] into) {
        double a = bias[column];
        double b = bias[column + 1];
        double c = bias[column + 2];
        double d = bias[column + 3];
        int columns = bias.length;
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

    private static void requireValid(double[] bias, long[] keys, float[] weights) {
        if (bias.length == 0 || weights.length != ((long) keys.length + 1) * bias.length) {
            throw new IllegalArgumentException(
                    weights.length + " weights for " + keys.length + " rows of " + bias.length + " columns");
        }
        for (double value : bias) {
            requireFinite(value);
        }
        for (float value : weights) {
            requireFinite(value);
        }
        for (int i = 1; i < keys.length; i++) {
            if (Long.compareUnsigned(keys[i - 1], keys[i]) >= 0) {
                throw new IllegalArgumentException(
                        "key " + Long.toHexString(keys[i]) + " of row " + i + " is not in ascending order");
            }
        }
    }

    private static void requireFinite(double value) {
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException("weight " + value + " (expected a finite number)");
        }
    }
}
