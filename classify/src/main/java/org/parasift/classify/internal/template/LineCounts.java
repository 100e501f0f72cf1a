package org.parasift.classify.internal.template;

import java.util.stream.LongStream;
import org.parasift.classify.Template.Match;

/**
 * The aggregates of the {@link ArticleLines.Line}s with one key. Weights and positions are in {@link ArticleLines#UNIT}s.
 *
 * @param articles the number of articles with the line
 * @param weight the sum of their weights
 * @param variants the number of distinct variants
 * @param maxLength the greatest length
 * @param positions the sum of the positions
 * @param squaredPositions the sum of their squares
 * @param first the number of articles in which the position is 0
 * @param last the number of articles in which it is {@link ArticleLines#UNIT}
 * @param repeats the sum of the repeats
 * @param example the smallest fingerprint of the articles
 * @param secondExample the greatest one
 */
public record LineCounts(
        Site site,
        long key,
        Match match,
        int articles,
        long weight,
        int variants,
        int maxLength,
        long positions,
        long squaredPositions,
        int first,
        int last,
        long repeats,
        long example,
        long secondExample) {
    /** The number of articles in which a line must appear. */
    public static final int MIN_ARTICLES = 3;

    /** The weight that these articles must have: less means that they are versions of one or two stories. */
    public static final long MIN_WEIGHT = 2 * ArticleLines.UNIT;

    /** Longer lines are never templates. */
    private static final int MAX_LENGTH = 4000;

    private static final int MIN_SENTENCE_LENGTH = 50;

    /** A loose match must cover this many different lines, or else it adds nothing to the strict one. */
    private static final int MIN_VARIANTS = 3;

    /**
     * The totals of a site.
     *
     * @param articles the number of its articles that have any words
     * @param weight the sum of their weights
     */
    public record Site(String name, int articles, long weight) {}

    /** Returns the fingerprints of the articles to observe. A sentence needs two, because its overlap with a story varies. */
    LongStream examples() {
        return maxLength >= MIN_SENTENCE_LENGTH ? LongStream.of(example, secondExample) : LongStream.of(example);
    }

    /** Returns whether the line recurs often enough to be considered. */
    boolean recurs() {
        return articles >= MIN_ARTICLES
                && weight >= MIN_WEIGHT
                && maxLength <= MAX_LENGTH
                && (match == Match.WORDS || variants >= MIN_VARIANTS);
    }
}
