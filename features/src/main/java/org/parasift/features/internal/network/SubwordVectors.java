package org.parasift.features.internal.network;

import org.parasift.features.internal.sparse.IdfTable;

/**
 * Pretrained vectors, shortened so that a model can store them. Immutable and thread-safe.
 *
 * @param weights the key of each subword, and how much it says about the topic; the mean is about 1
 * @param vectors one row per subword
 */
public record SubwordVectors(IdfTable weights, QuantizedRows vectors) {
    public SubwordVectors {
        if (weights.size() != vectors.rows()) {
            throw new IllegalArgumentException(vectors.rows() + " vectors for " + weights.size() + " subwords");
        }
    }

    /** Returns the length of a vector. */
    public int size() {
        return vectors.columns();
    }
}
