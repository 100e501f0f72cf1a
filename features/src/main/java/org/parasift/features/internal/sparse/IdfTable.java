package org.parasift.features.internal.sparse;

import org.parasift.features.internal.hash.KeyTable;

/** Inverse document frequencies of sparse features. Unknown features have weight 0. Immutable and thread-safe. */
public final class IdfTable {
    private final long[] keys;

    /** The weight 0 of unknown features, which saves an unpredictable branch, and then one weight per key. */
    private final float[] weights;

    private final KeyTable table;
    private final Steps steps;

    private IdfTable(long[] keys, float[] weights, Steps steps) {
        this(keys, weights, steps, KeyTable.of(keys, steps.keyBits()));
    }

    private IdfTable(long[] keys, float[] weights, Steps steps, KeyTable table) {
        this.keys = keys;
        this.weights = new float[weights.length + 1];
        System.arraycopy(weights, 0, this.weights, 1, weights.length);
        this.steps = steps;
        this.table = table;
    }

    /**
     * The quantization of keys and weights in a model file.
     *
     * @param keyBits the number of high bits of each key that are stored
     * @param least the smallest weight
     * @param step a stored weight is {@code least} plus 0 to 255 steps; 0 if weights are not quantized
     */
    public record Steps(int keyBits, float least, float step) {
        /** No quantization. */
        public static final Steps EXACT = new Steps(Long.SIZE, 0, 0);

        /**
         * {@return the weight that is a number of steps above the smallest}
         *
         * @param count a number of steps
         */
        public float weight(int count) {
            return least + step * count;
        }

        /**
         * {@return the number of steps that is nearest to a weight}
         *
         * @param weight the weight
         */
        public int count(float weight) {
            return step == 0 ? 0 : Math.round((weight - least) / step);
        }
    }

    /**
     * Creates quantized weights.
     *
     * @param keys in ascending unsigned order, with zeros below the stored bits
     * @param weights one weight per key
     * @param steps the quantization
     * @return the rounded weights
     */
    public static IdfTable compact(long[] keys, float[] weights, Steps steps) {
        return new IdfTable(keys.clone(), rounded(weights, steps), steps);
    }

    /**
     * Creates quantized weights for the same features, without copying their keys or their table.
     *
     * @param newWeights one weight per feature, in the order of {@link #key}
     * @param newSteps their quantization
     * @return the new frequencies
     * @throws IllegalArgumentException if the number of weights or of key bits differs
     */
    public IdfTable withWeights(float[] newWeights, Steps newSteps) {
        if (newWeights.length != keys.length || newSteps.keyBits() != steps.keyBits()) {
            throw new IllegalArgumentException(newWeights.length + " weights for keys of " + newSteps.keyBits()
                    + " bits (expected " + keys.length + " and " + steps.keyBits() + ")");
        }
        return new IdfTable(keys, rounded(newWeights, newSteps), newSteps, table);
    }

    private static float[] rounded(float[] weights, Steps steps) {
        float[] rounded = new float[weights.length];
        for (int i = 0; i < weights.length; i++) {
            rounded[i] = steps.weight(steps.count(weights[i]));
        }
        return rounded;
    }

    /**
     * Computes {@code ln((1 + n) / (1 + df)) + 1} for each feature that occurs in df of n documents.
     *
     * @param keys the distinct features of the training documents
     * @param documentFrequencies the number of documents with each feature, at least 1
     * @param documents the number of documents
     * @return the weights
     */
    public static IdfTable learned(long[] keys, int[] documentFrequencies, int documents) {
        float[] weights = new float[keys.length];
        for (int i = 0; i < keys.length; i++) {
            if (documentFrequencies[i] < 1 || documentFrequencies[i] > documents) {
                throw new IllegalArgumentException(
                        "feature " + i + " in " + documentFrequencies[i] + " of " + documents + " texts");
            }
            weights[i] = (float) (StrictMath.log((1.0 + documents) / (1.0 + documentFrequencies[i])) + 1);
        }
        return of(keys, weights);
    }

    /**
     * Wraps existing weights.
     *
     * @param keys distinct keys, in any order
     * @param weights one weight per key
     * @return the weights, with rows in ascending unsigned key order
     */
    public static IdfTable of(long[] keys, float[] weights) {
        if (keys.length != weights.length) {
            throw new IllegalArgumentException(keys.length + " keys, " + weights.length + " weights");
        }
        int[] order = KeyTable.order(keys);
        long[] sortedKeys = new long[keys.length];
        float[] sortedWeights = new float[keys.length];
        for (int i = 0; i < keys.length; i++) {
            sortedKeys[i] = keys[order[i]];
            sortedWeights[i] = weights[order[i]];
        }
        return new IdfTable(sortedKeys, sortedWeights, Steps.EXACT);
    }

    /** {@return the number of features} */
    public int size() {
        return keys.length;
    }

    /**
     * {@return the key of a row}
     *
     * @param i the row
     */
    public long key(int i) {
        return keys[i];
    }

    /**
     * {@return the weight of a row, or 0 for row -1}
     *
     * @param i the row
     */
    public float weight(int i) {
        return weights[i + 1];
    }

    /** {@return the quantization of keys and weights} */
    public Steps steps() {
        return steps;
    }

    /** {@return the table that maps keys to rows} */
    public KeyTable table() {
        return table;
    }
}
