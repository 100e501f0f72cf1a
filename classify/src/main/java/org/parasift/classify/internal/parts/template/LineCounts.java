package org.parasift.classify.internal.parts.template;

import java.util.stream.LongStream;
import org.parasift.classify.Template.Match;

/**
 * The aggregates of the {@link ArticleLines.Line}s with one key. Weights are in {@link ArticleLines#UNIT}s.
 *
 * @param articles the number of articles with the line
 * @param weight the sum of their weights
 * @param variants the number of distinct variants
 * @param maxLength the greatest length
 * @param earliest the smallest {@link ArticleLines.Line#occurrence}
 * @param latest the greatest one; see {@link #latest(long, long, long)}
 */
public record LineCounts(
        Site site,
        long key,
        Match match,
        int articles,
        long weight,
        int variants,
        int maxLength,
        long earliest,
        long latest) {
    /** The number of articles in which a line must appear. */
    public static final int MIN_ARTICLES = 3;

    /** The weight that these articles must have: less means that they are copies of one story. */
    public static final long MIN_WEIGHT = ArticleLines.UNIT * 6 / 5;

    /** A line in fewer distinct stories may belong to versions of one. */
    private static final int FEW_STORIES = 2;

    /** Longer lines are never templates. */
    private static final int MAX_LENGTH = 4000;

    /** A loose match must cover this many different lines, or else it adds nothing to the strict one. */
    private static final int MIN_VARIANTS = 3;

    /**
     * The totals of a site.
     *
     * @param articles the number of its articles that have any words
     * @param weight the sum of their weights
     */
    public record Site(String name, int articles, long weight) {}

    /**
     * Selects a line's last example, given its weight and the greatest occurrence without and with
     * {@link ArticleLines#originalsLast}. Only an original shows where a footer lies, but only a copy shows that a line belongs
     * to an updated story.
     */
    public static long latest(long weight, long ofAll, long ofOriginals) {
        return isInFewStories(weight) ? ofAll : ofOriginals;
    }

    static boolean isInFewStories(long weight) {
        return weight < FEW_STORIES * ArticleLines.UNIT;
    }

    /** Returns the fingerprints of the articles to observe. A teaser comes earliest in the article whose headline it is. */
    LongStream examples() {
        return LongStream.of(earliest, latest).map(ArticleLines::fingerprintOf);
    }

    /** Returns whether the line recurs often enough to be considered. */
    boolean recurs() {
        return articles >= MIN_ARTICLES
                && weight >= MIN_WEIGHT
                && maxLength <= MAX_LENGTH
                && (match == Match.WORDS || variants >= MIN_VARIANTS);
    }
}
