package org.parasift.train.internal.metrics;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The ranges that the 95% intervals of metrics must cover, from exact binomial (Clopper-Pearson) bounds. The bootstrap
 * and the jackknife only repeat errors that they have seen, so their intervals are too narrow if there are few, and have
 * no width if there are none.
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
public final class ExactBounds implements Bounds {
    /** The confidence of each end of a two-sided 95% interval. */
    private static final double ONE_SIDED = 0.975;

    /** The other methods suffice if this many articles have a success, and this many a failure. */
    private static final int ENOUGH_ARTICLES = 10;

    private final Metrics metrics;
    private final PredictionTable rows;
    private final LabelCounts counts;
    private final Range[] f1;

    public ExactBounds(Metrics metrics) {
        this.metrics = metrics;
        this.rows = metrics.rows;
        this.counts = metrics.counts;
        this.f1 = new Range[rows.labels.size()];
        Arrays.setAll(f1, this::computeF1);
    }

    /** Returns the range of any score from 0 to 1 that rests on this many articles. */
    public static Range ofArticles(double score, long articles) {
        double perfect = Binomial.lowerBound(articles, articles, ONE_SIDED);
        return new Range(Math.min(score, perfect), Math.max(score, 1 - perfect));
    }

    @Override
    public Range accuracy() {
        return of(metrics.proportions.accuracy);
    }

    @Override
    public Range kept() {
        return of(metrics.proportions.kept);
    }

    @Override
    public Range f1(int label) {
        return f1[label];
    }

    /**
     * Combines the labels' distances to their bounds as those of independent errors, with twice the variance, because
     * an error counts for two labels. The result is at most their mean.
     */
    @Override
    public Range macroF1() {
        int[] labels = IntStream.range(0, f1.length).filter(counts::occurs).toArray();
        double below = combine(Arrays.stream(labels)
                .mapToDouble(l -> counts.f1(l) - f1[l].low())
                .toArray());
        double above = combine(Arrays.stream(labels)
                .mapToDouble(l -> f1[l].high() - counts.f1(l))
                .toArray());
        double score = counts.macroF1();
        return new Range(Math.max(0, score - below), Math.min(1, score + above))
                .union(ofArticles(score, rows.articles));
    }

    /** Converts the range of the observed agreement to Cohen's kappa, at the observed chance agreement. */
    public Range kappa() {
        Range observed = accuracy();
        return new Range(Math.max(-1, counts.kappa(observed.low())), counts.kappa(observed.high()));
    }

    @Override
    public Range averagePrecision() {
        return ofArticles(metrics.averagePrecision.value(), rows.articlesWithPositives());
    }

    @Override
    public Range calibrationError() {
        return ofArticles(metrics.calibrationError(), rows.articles);
    }

    @Override
    public Range recallAtKept() {
        return ofArticles(metrics.recallAtKept(), rows.articlesWithPositives());
    }

    private Range computeF1(int label) {
        Proportion jaccard = metrics.proportions.jaccard[label];
        Range range = of(jaccard).jaccardToF1();
        // Unlike a single text, an article that fails can have false positives and false negatives at once.
        return rows.rows == rows.articles ? range : range.union(ofArticles(counts.f1(label), jaccard.articles()));
    }

    private static Range of(Proportion proportion) {
        Range range = ofArticles(proportion.value(), proportion.articles());
        int rarer = proportion.articlesWithRarerOutcome();
        return rarer == 0 || rarer >= ENOUGH_ARTICLES ? range : range.union(kornGraubard(proportion));
    }

    /** Takes a proportion that is neither 0 nor 1. The effective sample is rounded to a whole count of the rarer outcome. */
    private static Range kornGraubard(Proportion proportion) {
        double score = proportion.value();
        double rate = Math.min(score, 1 - score);
        long count = Math.max(1, Math.round(rate * proportion.trials() / Math.max(1, proportion.designEffect())));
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
