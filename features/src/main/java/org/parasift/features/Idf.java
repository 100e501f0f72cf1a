package org.parasift.features;

import java.util.Objects;
import org.parasift.features.internal.sparse.IdfTable;

/**
 * The inverse document frequencies of word and character n-grams, which {@link FeatureRecipe#fit} learns. Other n-grams have the
 * weight 0. To save them, store each {@link #key} and {@link #weight}, and pass them to {@link #of} later. Immutable and thread-safe.
 */
public final class Idf {
    private final IdfTable table;

    Idf(IdfTable table) {
        this.table = table;
    }

    /**
     * Copies existing weights.
     *
     * @param keys distinct {@linkplain FeatureVector#key feature keys}, in any order
     * @param weights one weight per key
     * @return the weights, in ascending unsigned order of their keys
     * @throws IllegalArgumentException if the arrays differ in length, or a key is repeated
     */
    public static Idf of(long[] keys, float[] weights) {
        return new Idf(IdfTable.of(keys, weights));
    }

    /** {@return the number of features} */
    public int size() {
        return table.size();
    }

    /**
     * {@return the key of a feature}
     *
     * @param i the feature's index, from 0 to {@code size() - 1}
     */
    public long key(int i) {
        return table.key(Objects.checkIndex(i, size()));
    }

    /**
     * {@return the weight of a feature}
     *
     * @param i the feature's index, from 0 to {@code size() - 1}
     */
    public float weight(int i) {
        return table.weight(Objects.checkIndex(i, size()));
    }

    /** {@return the number of features, as text} */
    @Override
    public String toString() {
        return "Idf[" + size() + " features]";
    }

    IdfTable table() {
        return table;
    }
}
