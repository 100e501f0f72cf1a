package org.parasift.classify.internal.math.weights;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Reason;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.sparse.KeyNames;

/**
 * Stores a linear model as one row of weights per key. A two-label model usually keeps only the difference, as one
 * column for the second label. Immutable and thread-safe.
 */
public final class LinearWeights {
    private final double[] bias;
    private final long[] keys;
    private final WeightMatrix weights;
    private final Quantization quantization;
    private final KeyTable table;
    /** The copy of the weights inside the table, or null if there is none. */
    private final @Nullable InlineWeights inline;

    /** Takes the quantized weights before scaling as {@code bytes}, or null if they are not available. */
    private LinearWeights(
            double[] bias, long[] keys, WeightMatrix weights, byte @Nullable [] bytes, Quantization quantization) {
        requireValid(bias, keys);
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
        requireSize(bias, keys, weights.length);
        float[] padded = new float[bias.length + weights.length];
        System.arraycopy(weights, 0, padded, bias.length, weights.length);
        WeightMatrix matrix = new FloatMatrix(bias.length, padded);
        return new LinearWeights(bias, keys, matrix, InlineWeights.bytes(weights, quantization), quantization);
    }

    /**
     * Creates a model from distinct keys in ascending unsigned order and row-major 8-bit weights before scaling. It keeps
     * both arrays.
     */
    public static LinearWeights quantized(double[] bias, long[] keys, byte[] levels, Quantization quantization) {
        requireSize(bias, keys, levels.length);
        float[] scales = new float[bias.length];
        for (int column = 0; column < scales.length; column++) {
            scales[column] = quantization.scales().get(column);
        }
        return new LinearWeights(bias, keys, new ByteMatrix(scales, levels), levels, quantization);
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
        requireSize(bias, keys, (long) keys.length * columns);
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
        return new LinearWeights(bias, sortedKeys, new FloatMatrix(columns, padded), null, Quantization.NONE);
    }

    /** Returns a copy that uses the idf's table if it has the same keys, so that one lookup serves both. */
    public LinearWeights sharing(IdfTable idf) {
        return hasKeysOf(idf) ? new LinearWeights(this, idf.table()) : this;
    }

    /** Tests whether the idf has the same keys in the same rows. */
    public boolean hasKeysOf(IdfTable idf) {
        boolean same = idf.size() == keys.length && idf.steps().keyBits() == quantization.keyBits();
        for (int i = 0; i < keys.length && same; i++) {
            same = idf.key(i) == keys[i];
        }
        return same;
    }

    public int outputs() {
        return bias.length;
    }

    public double bias(int column) {
        return bias[column];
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
        return weights.weight(row + 1, column);
    }

    /** Returns the row-major 8-bit weights of a quantized model before scaling, which must not be modified. */
    public byte[] levels() {
        return weights.levels(quantization);
    }

    public boolean has(long key) {
        return table.row(key) >= 0;
    }

    /** Returns the weight of a feature, or 0 if it is unknown. */
    public float weightOf(long key, int column) {
        return inline == null
                ? weight(table.row(key), column)
                : inline.weight(table.index().note(key), column);
    }

    public Quantization quantization() {
        return quantization;
    }

    public KeyTable table() {
        return table;
    }

    /** Tests whether the model knows any feature of a vector. */
    public boolean knowsAny(FeatureBuffer vector) {
        vector.find(table);
        for (int i = 0; i < vector.size(); i++) {
            if (vector.row(i) > 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns the terms that sum exactly to one column's score, starting with the bias. */
    public List<Reason> reasons(FeatureBuffer vector, KeyNames names, int column) {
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
    public void score(FeatureBuffer vector, double[] into) {
        vector.find(table);
        if (inline != null) {
            inline.score(bias, vector, into);
            return;
        }
        weights.score(bias, vector, into);
    }

    private static void requireSize(double[] bias, long[] keys, long weights) {
        if (bias.length == 0 || weights != (long) keys.length * bias.length) {
            throw new IllegalArgumentException(
                    weights + " weights for " + keys.length + " rows of " + bias.length + " columns");
        }
    }

    private static void requireValid(double[] bias, long[] keys) {
        for (double value : bias) {
            WeightMatrix.requireFinite(value);
        }
        for (int i = 1; i < keys.length; i++) {
            if (Long.compareUnsigned(keys[i - 1], keys[i]) >= 0) {
                throw new IllegalArgumentException(
                        "key " + Long.toHexString(keys[i]) + " of row " + i + " is not in ascending order");
            }
        }
    }
}
