package org.parasift.classify.internal.model;

import org.parasift.classify.internal.parts.topic.FoldedSubwords;
import org.parasift.features.internal.vectors.VectorTable;

/**
 * A linear model over pretrained vectors, folded into one weight per subword so that prediction needs no vector table.
 * Immutable and thread-safe.
 *
 * <p>An article's log-odds are the sum of {@code sqrt(count) * weight} over its subwords, divided by its {@link #norm}.
 */
public final class SubwordWeights {
    private final FoldedSubwords folded;

    private SubwordWeights(FoldedSubwords folded) {
        this.folded = folded;
    }

    /**
     * Creates a model and quantizes its values to one byte each.
     *
     * @param table supplies the subwords; it is not retained
     * @param lengths the length of each row's feature vector
     * @param weights each row's dot product with the fitted weights
     * @return the model
     */
    public static SubwordWeights of(VectorTable table, float[] lengths, float[] weights) {
        return new SubwordWeights(FoldedSubwords.of(table, lengths, weights));
    }

    /**
     * Computes the length that an article's vector would have if the vectors of its subwords were orthogonal. Unlike the
     * true length, it needs no vectors.
     *
     * @param squares the sum of {@code count * length * length} over the subwords
     * @return the smoothed length
     */
    public static double norm(double squares) {
        return FoldedSubwords.norm(squares);
    }

    FoldedSubwords folded() {
        return folded;
    }
}
