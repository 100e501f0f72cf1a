package org.parasift.features.internal.text;

import org.parasift.features.internal.hash.KeyIndex;

/** Stores the number of articles and sites in which each line and template appeared. Immutable and thread-safe. */
public final class LineCounts {
    private final KeyIndex index;
    private final int[] articles;
    private final int[] sites;

    /** Takes ownership of the arrays. The keys are distinct {@link LineKeys}. */
    public LineCounts(long[] keys, int[] articles, int[] sites) {
        this.index = new KeyIndex(keys);
        this.articles = articles;
        this.sites = sites;
    }

    /** Returns the row of a key, or -1 if it is absent or 0. */
    public int row(long key) {
        return key == 0 ? -1 : index.row(key);
    }

    /** Returns the number of articles in which a row's line appeared. */
    public int articles(int row) {
        return articles[row];
    }

    /** Returns the number of sites in which a row's line appeared. */
    public int sites(int row) {
        return sites[row];
    }
}
