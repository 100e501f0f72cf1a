package org.parasift.features.internal.learned;

import java.util.List;
import java.util.Optional;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.sparse.FeatureBuffer;

/** Scores a text with linear models over its words. The scores become dense features. Immutable and thread-safe. */
public interface TextScorer {
    /** {@return the names of the scores} */
    List<String> names();

    /**
     * {@return the scorer's feature table, if it has one, which allows an article's features to be looked up in one
     * batch}
     */
    default Optional<KeyTable> table() {
        return Optional.empty();
    }

    /**
     * Computes all scores.
     *
     * @param bag the weighted sparse features of a paragraph, or those of an article by
     *     {@code FeatureRecipe.ofWholeArticles}
     * @param into receives one score per name
     */
    void score(FeatureBuffer bag, double[] into);
}
