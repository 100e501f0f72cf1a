package org.parasift.features.internal.family;

import java.util.List;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.KeyNames;
import org.parasift.features.internal.sparse.NGrams;
import org.parasift.features.internal.sparse.Orders;

/**
 * Word n-grams, such as {@code word:united states}.
 *
 * @param orders the n-gram lengths in words
 * @param edges whether n-grams of two or more words include the paragraph's start and end as {@code ^} and {@code
 *     $}
 */
public record WordGrams(Orders orders, boolean edges) implements SparseFamily {
    /**
     * Creates the family without start and end markers.
     *
     * @param orders the n-gram lengths in words
     */
    public WordGrams(Orders orders) {
        this(orders, false);
    }

    @Override
    public String line() {
        return "words orders=" + orders + (edges ? " edges=yes" : "");
    }

    @Override
    public void count(AnalyzedPage page, int paragraph, FeatureBuffer into) {
        NGrams.countWords(orders, page.text(), paragraph, into);
        if (edges) {
            NGrams.countEdges(orders, page.text(), paragraph, into);
        }
    }

    @Override
    public void names(AnalyzedPage page, int paragraph, List<String> words, KeyNames into) {
        NGrams.nameWords(orders, page.text(), paragraph, words, into);
        if (edges) {
            NGrams.nameEdges(orders, page.text(), paragraph, words, into);
        }
    }
}
