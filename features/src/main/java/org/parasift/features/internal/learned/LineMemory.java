package org.parasift.features.internal.learned;

import java.util.Locale;
import org.parasift.features.internal.hash.FeatureKeys;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.text.LineCounts;
import org.parasift.features.internal.text.LineKeys;

/**
 * Counts the articles and sites in which lines have appeared. Immutable and thread-safe.
 *
 * <p>A line is identified by its words, with all numbers treated as equal. A template also treats all names as equal. A
 * line can be stored for a single site.
 */
public final class LineMemory {
    private final long[] keys;
    private final LineCounts counts;

    private LineMemory(long[] keys, int[] articles, int[] sites) {
        if (articles.length != keys.length || sites.length != keys.length) {
            throw new IllegalArgumentException(
                    keys.length + " lines, " + articles.length + " and " + sites.length + " counts");
        }
        for (int i = 0; i < keys.length; i++) {
            if (sites[i] < 1 || sites[i] > articles[i]) {
                throw new IllegalArgumentException(
                        "line " + i + " in " + articles[i] + " articles of " + sites[i] + " sites");
            }
        }
        this.keys = keys;
        this.counts = new LineCounts(keys, articles, sites);
    }

    /**
     * {@return a memory of the given lines}
     *
     * @param keys distinct keys of lines and templates
     * @param articles the number of articles in which each appeared
     * @param sites the number of sites in which each appeared
     */
    public static LineMemory of(long[] keys, int[] articles, int[] sites) {
        return new LineMemory(keys.clone(), articles.clone(), sites.clone());
    }

    /**
     * {@return the line key of a paragraph, or 0 if it has no words}
     *
     * @param page the open article
     * @param paragraph the paragraph's index
     */
    public static long lineKey(AnalyzedPage page, int paragraph) {
        return LineKeys.line(page.text(), paragraph);
    }

    /**
     * {@return the key of a site}
     *
     * @param site its name, in any letter case; empty for an unknown site
     */
    public static long siteKey(String site) {
        return FeatureKeys.of("site:" + site.toLowerCase(Locale.ROOT));
    }

    /**
     * {@return the key of a line that is stored for a single site}
     *
     * @param line the line key
     * @param site the site key
     */
    public static long lineKey(long line, long site) {
        return FeatureKeys.mix(line, site);
    }

    /**
     * Looks up a paragraph's line, both across sites and on one site.
     *
     * @param page the open article
     * @param paragraph the paragraph's index
     * @param site the site key
     * @return the number of articles with the line, or 0 if it is unknown
     */
    public int articlesWith(AnalyzedPage page, int paragraph, long site) {
        long line = lineKey(page, paragraph);
        int row = counts.row(line);
        row = row < 0 && line != 0 ? counts.row(lineKey(line, site)) : row;
        return row < 0 ? 0 : counts.articles(row);
    }

    /** {@return the number of lines and templates} */
    public int size() {
        return keys.length;
    }

    /**
     * {@return the key of a row}
     *
     * @param i the row
     */
    public long key(int i) {
        return keys[i];
    }

    /**
     * {@return the number of articles in which a row's line appeared}
     *
     * @param i the row
     */
    public int articles(int i) {
        return counts.articles(i);
    }

    /**
     * {@return the number of sites in which a row's line appeared}
     *
     * @param i the row
     */
    public int sites(int i) {
        return counts.sites(i);
    }

    public LineCounts counts() {
        return counts;
    }
}
