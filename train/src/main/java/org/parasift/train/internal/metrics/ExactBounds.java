package org.parasift.train.internal.metrics;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The ranges that the 95% intervals of metrics must cover, from exact binomial (Clopper-Pearson) bounds. The bootstrap
 * only repeats errors that it has seen, so its interval is too narrow if there are few, and has no width if there are none.
 *
 * <p>Two bounds apply to a proportion:
 *
 * <ul>
 *   <li>No result has a higher lower bound than a perfect one, for which each article is one trial. A sample without
 *       errors cannot show how they cluster, and a model may fail on a whole article.
 *   <li>If few articles have an error, the Clopper-Pearson interval is computed for the effective sample size, which is
 *       the number of rows divided by the design effect (Korn and Graubard, 1998). For standalone texts, that is the
 *       ordinary exact interval.
 * </ul>
 *
 * <p>Both hold in the same way for scores near 0.
 */
public final class ExactBounds {
    /** The confidence of each end of a two-sided 95% interval. */
    private static final double ONE_SIDED = 0.975;

    /** The bootstrap suffices if this many articles have a success, and this many a failure. */
    private static final int ENOUGH_ARTICLES = 10;

    /** The values from {@code low} to {@code high}. */
    public record Range(double low, double high) {
        /** Returns the smallest range that contains both. */
        public Range union(Range other) {
            return new Range(Math.min(low, other.low), Math.max(high, other.high));
        }
    }

    private final PredictionTable rows;
    private final ConfusionMatrix confusion;
    private final Range[] f1;

    /** Takes the predictions and their confusion matrix. */
    public ExactBounds(PredictionTable rows, ConfusionMatrix confusion) {
        this.rows = rows;
        this.confusion = confusion;
        this.f1 = new Range[rows.labels.size()];
        Arrays.setAll(f1, this::computeF1);
    }

    /** Returns the range of any score from 0 to 1 that rests on this many articles. */
    public static Range ofArticles(double score, long articles) {
        double perfect = Binomial.lowerBound(articles, articles, ONE_SIDED);
        return new Range(Math.min(score, perfect), Math.max(score, 1 - perfect));
    }

    public Range accuracy() {
        return proportion(row -> true, this::isCorrect);
    }

    /** Returns the range of on-topic recall. */
    public Range kept() {
        return proportion(row -> rows.truth[row] != rows.spam, this::isCorrect);
    }

    public Range f1(int label) {
        return f1[label];
    }

    /**
     * Combines the labels' distances to their bounds as those of independent errors, with twice the variance, because
     * an error counts for two labels. The result is at most their mean.
     */
    public Range macroF1() {
        int[] labels = IntStream.range(0, f1.length).filter(confusion::occurs).toArray();
        double below = combine(Arrays.stream(labels)
                .mapToDouble(l -> confusion.f1(l) - f1[l].low())
                .toArray());
        double above = combine(Arrays.stream(labels)
                .mapToDouble(l -> f1[l].high() - confusion.f1(l))
                .toArray());
        double score = confusion.macroF1();
        return new Range(Math.max(0, score - below), Math.min(1, score + above))
                .union(ofArticles(score, rows.articles));
    }

    /** Converts the range of the observed agreement to Cohen's kappa, at the observed chance agreement. */
    public Range kappa() {
        Range observed = accuracy();
        return new Range(Math.max(-1, confusion.kappa(observed.low())), confusion.kappa(observed.high()));
    }

    /** Returns the range of a score of the ranking, which rests on the articles with spam if that is a label. */
    public Range ofRanking(double score) {
        return ofArticles(score, rows.articlesWithPositives());
    }

    /** F1 is 2J / (1 + J), where J is the proportion of correct rows among those that have or get the label. */
    private Range computeF1(int label) {
        IntPredicate isTrial = row -> rows.truth[row] == label || rows.given[row] == label;
        Range jaccard = proportion(isTrial, this::isCorrect);
        Range range = new Range(2 * jaccard.low() / (1 + jaccard.low()), 2 * jaccard.high() / (1 + jaccard.high()));
        // Unlike a single text, an article that fails can have false positives and false negatives at once.
        return rows.rows == rows.articles
                ? range
                : range.union(ofArticles(confusion.f1(label), rows.articlesWith(isTrial)));
    }

    private boolean isCorrect(int row) {
        return rows.truth[row] == rows.given[row];
    }

    private Range proportion(IntPredicate isTrial, IntPredicate isSuccess) {
        int[] trials = new int[rows.articles];
        int[] successes = new int[rows.articles];
        for (int row = 0; row < rows.rows; row++) {
            if (isTrial.test(row)) {
                trials[rows.article[row]]++;
                successes[rows.article[row]] += isSuccess.test(row) ? 1 : 0;
            }
        }
        double score = ConfusionMatrix.ratio(
                Arrays.stream(successes).sum(), Arrays.stream(trials).sum());
        Range range = ofArticles(score, countArticles(article -> trials[article] > 0));
        long rarer = Math.min(
                countArticles(article -> successes[article] > 0),
                countArticles(article -> successes[article] < trials[article]));
        return rarer == 0 || rarer >= ENOUGH_ARTICLES ? range : range.union(kornGraubard(score, successes, trials));
    }

    private long countArticles(IntPredicate test) {
        return IntStream.range(0, rows.articles).filter(test).count();
    }

    /** Takes a score that is neither 0 nor 1. The effective sample is rounded to a whole count of the rarer outcome. */
    private static Range kornGraubard(double score, int[] successes, int[] trials) {
        double size = Arrays.stream(trials).sum();
        double squares = 0;
        for (int article = 0; article < trials.length; article++) {
            double residual = successes[article] - score * trials[article];
            squares += residual * residual;
        }
        double designEffect = Math.max(1, squares / (size * score * (1 - score)));
        double rate = Math.min(score, 1 - score);
        long count = Math.max(1, Math.round(rate * size / designEffect));
        long effective = Math.round(count / rate);
        double low = Binomial.lowerBound(count, effective, ONE_SIDED);
        double high = Binomial.upperBound(count, effective, ONE_SIDED);
        return score <= 0.5 ? new Range(low, high) : new Range(1 - high, 1 - low);
    }

    private static double combine(double[] distances) {
        double sum = Arrays.stream(distances).sum();
        double squares = Arrays.stream(distances).map(one -> one * one).sum();
        return Math.min(sum, Math.sqrt(2 * squares)) / Math.max(1, distances.length);
    }
}
