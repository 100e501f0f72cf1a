package org.parasift.features.internal.family;

import java.util.List;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.KeyNames;
import org.parasift.features.internal.sparse.Weighting;

/**
 * A family of sparse features with an open vocabulary. Their counts are transformed by the recipe's {@link
 * Weighting}.
 */
public interface SparseFamily extends FeatureFamily {
    @Override
    default boolean usesContext() {
        return false;
    }

    /**
     * Adds 1 to a feature for each of its occurrences in a paragraph.
     *
     * @param page the open article
     * @param paragraph the index of the paragraph
     * @param into the vector to add to
     */
    void count(AnalyzedPage page, int paragraph, FeatureBuffer into);

    /**
     * Adds the names of the features that {@link #count} finds.
     *
     * @param page the open article
     * @param paragraph the index of the paragraph
     * @param words the folded text of the paragraph's tokens
     * @param into the collection to add to
     */
    void names(AnalyzedPage page, int paragraph, List<String> words, KeyNames into);
}
