package org.parasift.train.internal.topic;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.Logistic;

/**
 * Estimates the threshold that keeps a fraction of the on-topic articles, from held-out probabilities. Immutable.
 *
 * <p>Forty articles show little of the lowest 3% of the scores, so the quantile comes from a log-logistic distribution, which
 * is fitted as a line through the probability plot of their log-odds. The fit omits the lowest score, which may be that of a
 * mislabelled article, and the top quarter, which says little about the lower tail. The distribution starts below the bulk of
 * the off-topic articles, because an article that shows nothing of the topic scores like them, and not much lower.
 */
final class RecallThreshold {
    /** The highest default recall. Labels are rarely accurate enough to support more. */
    private static final double MAX_DEFAULT = 0.995;

    /** An article that is more probably on-topic than not is neither dropped nor marked for review. */
    static final double EVEN = 0.5;

    /** The distribution starts this many interquartile ranges below the median of the off-topic articles. */
    private static final double ORIGIN_RANGES = 2;

    private static final double MIN_RANGE = 0.1;

    /** Divided by the root of the number of articles, this is added to the log-odds of the recall for the error of the fit. */
    private static final double MARGIN = 3;

    /** The number of articles that may lie below the threshold at any recall. With no more than these, nothing is fitted. */
    private static final int OUTLIERS = 2;

    private static final double CERTAIN = 1e-9;
    private static final double ROUNDING = 1e-9;

    private final double[] onTopic;
    private final double[] offTopic;

    /** Takes the probabilities of distinct articles, in any order. */
    RecallThreshold(double[] onTopic, double[] offTopic) {
        this.onTopic = sortedLogits(onTopic);
        this.offTopic = offTopic.length == 0 ? this.onTopic : sortedLogits(offTopic);
    }

    /**
     * Returns the number of on-topic articles that support a recall. A new article scores below all of n others once in n + 1
     * times, so they say nothing about a rarer loss.
     */
    static long articlesFor(double recall) {
        return (long) Math.ceil(recall / (1 - recall) - 1e-6);
    }

    /** Returns the number of on-topic articles. */
    int articles() {
        return onTopic.length;
    }

    /** Returns the highest recall that the articles support: a whole percentage of at least 50%, or {@value #MAX_DEFAULT}. */
    double defaultRecall() {
        int n = Math.max(1, onTopic.length);
        int percent = 100 * n / (n + 1);
        return n >= articlesFor(MAX_DEFAULT) ? MAX_DEFAULT : percent / 100.0;
    }

    /** Returns a threshold of four decimals, from 0 to {@link #EVEN}. It does not rise with the recall. */
    double threshold(double recall) {
        int n = onTopic.length;
        if (n <= OUTLIERS) {
            return 0;
        }
        // The fit misses a group of articles that score far below the rest, which the empirical quantile follows.
        int mayLose = Math.min(n - 1, Math.max(OUTLIERS, (int) ((1 - recall) * n + ROUNDING)));
        double quantile = Math.min(fittedQuantile(recall), onTopic[mayLose]);
        return Math.floor(Math.min(EVEN, Logistic.of(quantile)) * 10_000) / 10_000;
    }

    private double fittedQuantile(double recall) {
        int n = onTopic.length;
        int end = Math.max(OUTLIERS + 1, n * 3 / 4);
        double origin = origin();
        // Blom's plotting positions.
        double[] x = IntStream.range(1, end)
                .mapToDouble(rank -> logit((rank + 0.625) / (n + 0.25)))
                .toArray();
        double[] y = Arrays.stream(onTopic, 1, end)
                .map(score -> StrictMath.log(score - origin))
                .toArray();
        double meanX = Arrays.stream(x).sum() / x.length;
        double meanY = Arrays.stream(y).sum() / y.length;
        double xx = 0;
        double xy = 0;
        for (int i = 0; i < x.length; i++) {
            xx += (x[i] - meanX) * (x[i] - meanX);
            xy += (x[i] - meanX) * (y[i] - meanY);
        }
        double position = -logit(recall) - MARGIN / Math.sqrt(n);
        return origin + StrictMath.exp(meanY + xy / xx * (position - meanX));
    }

    /** Returns log-odds below all that are fitted. */
    private double origin() {
        int n = offTopic.length;
        double range = Math.max(MIN_RANGE, offTopic[n * 3 / 4] - offTopic[n / 4]);
        return Math.min(offTopic[n / 2], onTopic[1]) - ORIGIN_RANGES * range;
    }

    private static double[] sortedLogits(double[] probabilities) {
        return Arrays.stream(probabilities).map(RecallThreshold::logit).sorted().toArray();
    }

    private static double logit(double probability) {
        double p = Math.clamp(probability, CERTAIN, 1 - CERTAIN);
        return StrictMath.log(p / (1 - p));
    }
}
