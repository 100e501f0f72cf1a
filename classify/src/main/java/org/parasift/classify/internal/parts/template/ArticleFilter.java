package org.parasift.classify.internal.parts.template;

import java.util.BitSet;
import org.parasift.text.Article;

/** Remembers articles in at most 2 MB, as a Bloom filter with one hash function. Thread-safe. */
public final class ArticleFilter {
    private static final int BITS = 1 << 24;

    private final BitSet hashes = new BitSet();

    public ArticleFilter() {}

    public void add(Article article) {
        int bit = bit(article);
        synchronized (hashes) {
            hashes.set(bit);
        }
    }

    /** Returns true for every article whose text has been added, and for few others. */
    public boolean mayContain(Article article) {
        int bit = bit(article);
        synchronized (hashes) {
            return hashes.get(bit);
        }
    }

    private static int bit(Article article) {
        return article.text().hashCode() & (BITS - 1);
    }
}
