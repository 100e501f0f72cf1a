package org.parasift.features.internal.family;

import java.util.List;
import org.parasift.features.internal.page.Page;
import org.parasift.features.internal.sparse.FeatureNames;
import org.parasift.features.internal.sparse.FeatureVector;
import org.parasift.features.internal.sparse.NGrams;
import org.parasift.features.internal.sparse.Orders;

/**
 * Character n-grams within words, such as {@code chars:<ira}. Angle brackets mark the start and end of a word.
 *
 * @param orders the n-gram lengths in characters
 */
public record CharGrams(Orders orders) implements SparseFamily {
    @Override
    public String line() {
        return "chars orders=" + orders;
    }

    @Override
    public void count(Page page, int paragraph, FeatureVector into) {
        NGrams.countChars(orders, page.text(), paragraph, into);
    }

    @Override
    public void names(Page page, int paragraph, List<String> words, FeatureNames into) {
        NGrams.nameChars(orders, page.text(), paragraph, into);
    }
}
