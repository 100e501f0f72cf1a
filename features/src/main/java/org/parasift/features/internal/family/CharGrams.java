package org.parasift.features.internal.family;

import java.util.List;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.KeyNames;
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
    public void count(AnalyzedPage page, int paragraph, FeatureBuffer into) {
        NGrams.countChars(orders, page.text(), paragraph, into);
    }

    @Override
    public void names(AnalyzedPage page, int paragraph, List<String> words, KeyNames into) {
        NGrams.nameChars(orders, page.text(), paragraph, into);
    }
}
