package org.parasift.train.internal.metrics;

/**
 * Estimates the sampling variation of a metric in one pass, from the effect of each row: the metric minus the metric
 * without that row. The effects of an article's rows are summed, because they are correlated.
 */
public final class Jackknife {
    /** From this many articles on, the metrics are nearly normally distributed. */
    private static final int MANY_ARTICLES = 1000;

    /** Each round of a bootstrap reads all probabilities, which would take minutes for many more than these. */
    private static final long MANY_PROBABILITIES = 2_000_000;

    private Jackknife() {}

    /** Returns whether the data is so large that the normal approximation replaces the {@link Bootstrap}. */
    public static boolean suits(PredictionTable rows) {
        return rows.articles >= MANY_ARTICLES || (long) rows.rows * rows.labels.size() >= MANY_PROBABILITIES;
    }

    /** Returns the 95% interval of a metric with this value. */
    public static Range interval(PredictionTable rows, double value, double[] effects) {
        double total = 0;
        for (double effect : effects) {
            total += effect;
        }
        double[] ofArticle = new double[rows.articles];
        for (int row = 0; row < effects.length; row++) {
            ofArticle[rows.article[row]] += effects[row] - total / effects.length;
        }
        double variance = 0;
        for (double effect : ofArticle) {
            variance += effect * effect;
        }
        return Range.around(value, Range.Z * Math.sqrt(variance));
    }
}
