package org.parasift.train.eval;

import java.util.HashMap;
import java.util.Map;
import org.parasift.train.internal.metrics.BootstrapBounds;
import org.parasift.train.internal.metrics.Bounds;
import org.parasift.train.internal.metrics.ExactBounds;
import org.parasift.train.internal.metrics.Jackknife;
import org.parasift.train.internal.metrics.Metrics;
import org.parasift.train.internal.metrics.NormalBounds;
import org.parasift.train.internal.metrics.PredictionTable;
import org.parasift.train.internal.metrics.Range;

/**
 * Selects the metrics that get intervals. The choice does not affect any interval's value. An interval comes from the
 * bootstrap, or from the normal approximation if there are 1,000 articles or texts, or two million probabilities. It is
 * widened to exact binomial bounds near 0 and 1.
 */
public enum Intervals {
    /** No intervals. */
    NONE,
    /** The model's accuracy, F1 and on-topic recall, which need only the confusion matrix. */
    OF_COUNTS,
    /** All metrics, including those of the baselines. With the bootstrap, this takes several times as long. */
    ALL;

    /** The minimum number of articles for an interval. */
    private static final int MIN_ARTICLES = 5;

    /** Returns the interval of each metric, by name. */
    Map<String, Range> of(Metrics metrics, long seed) {
        if (this == NONE) {
            return Map.of();
        }
        Map<String, Range> intervals = ranges(metrics.rows, new ExactBounds(metrics));
        if (metrics.rows.articles < MIN_ARTICLES) {
            intervals.replaceAll((_, _) -> new Range(0, 1));
            return intervals;
        }
        Bounds sampled = Jackknife.suits(metrics.rows)
                ? new NormalBounds(metrics)
                : new BootstrapBounds(metrics, this == ALL, seed);
        ranges(metrics.rows, sampled).forEach((name, range) -> intervals.merge(name, range, Range::union));
        return intervals;
    }

    private Map<String, Range> ranges(PredictionTable rows, Bounds bounds) {
        Map<String, Range> ranges = new HashMap<>();
        ranges.put("accuracy", bounds.accuracy());
        ranges.put("macroF1", bounds.macroF1());
        for (int label = 0; label < rows.labels.size(); label++) {
            ranges.put("f1 " + rows.labels.get(label), bounds.f1(label));
        }
        if (rows.spam >= 0) {
            ranges.put("kept", bounds.kept());
        }
        if (this == ALL) {
            ranges.put("averagePrecision", bounds.averagePrecision());
            ranges.put("ece", bounds.calibrationError());
            if (rows.spam >= 0) {
                ranges.put("recallAtKept", bounds.recallAtKept());
            }
        }
        return ranges;
    }
}
