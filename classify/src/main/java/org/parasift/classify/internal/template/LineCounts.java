package org.parasift.classify.internal.template;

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
 * @param latest the greatest one, {@linkplain ArticleLines#originalsLast preferably of an original article}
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
