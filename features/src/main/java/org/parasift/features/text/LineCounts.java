package org.parasift.features.text;

import org.parasift.features.hash.KeyIndex;

/** Stores the number of articles and sites in which each line and template appeared. Immutable and thread-safe. */
public final class LineCounts {
    private final KeyIndex index;
    private final int[] articles;
    private final int[] sites;

    /** Takes over the arrays; they must not change afterwards. The keys are those of {@link LineKeys}, each once. */
    public LineCounts(long[] keys, int[] articles, int[] sites) {
        this.index = new KeyIndex(keys);
        this.articles = articles;
        this.sites = sites;
    }

    /** The row of a key, or -1; 0 is the key of no line. */
    public int row(long key) {
        return key == 0 ? -1 : index.row(key);
    }

    /** In how many articles the line in a row was seen. */
    public int articles(int row) {
        return articles[row];
    }

    /** Of how many sites these are. */
    public int sites(int row) {
        return sites[row];
    }
}
