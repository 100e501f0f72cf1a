package org.parasift.train.internal.eval;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.parasift.train.internal.metrics.Binomial;
import org.parasift.train.internal.metrics.PermutationTest;

/** Searches a grid for the threshold that labelled rows support; see {@code Tuning}. The seed is for the cost test. */
record ThresholdSearch(ThresholdCounts rows, long seed) {
    /** Excludes no fold. */
    private static final int NONE = -1;

    /** The thresholds at which tests of precision start. The guarantee requires them to be independent of the data. */
    private static final double[] STARTS = {0.9999, 0.99, 0.95, 0.8, 0.5};

    /**
     * A threshold with its metric and bound.
     *
     * @param needed how many similar units without an error would support the target; 0 for a cost target
     */
    record Choice(double threshold, boolean supported, double value, double bound, long needed) {}

    /** Thresholds in equal steps of log-odds, ascending, rounded to four significant digits; the last is 1. */
    static double[] grid() {
        DoubleStream steps = IntStream.rangeClosed(-80, 400).mapToDouble(step -> {
            double p = 1 / (1 + Math.exp(-step / 20.0));
            double unit = Math.pow(10, Math.floor(Math.log10(Math.min(p, 1 - p))) - 3);
            return Math.round(Math.round(p / unit) * unit * 1e13) / 1e13;
        });
        return DoubleStream.concat(steps, DoubleStream.of(1)).toArray();
    }

    /** Finds the lowest threshold with a guaranteed on-topic recall. */
    Choice kept(double share) {
        int proven = lowest(t -> rows.kept(t) >= share && rows.keptShare(t).isAtLeast(share));
        int chosen = proven >= 0 ? proven : keptIfIndependent(share);
        GroupedShare known = rows.keptShare(chosen);
        return new Choice(rows.thresholds[chosen], proven >= 0, rows.kept(chosen), known.lower(), known.needed(share));
    }

    /** Finds the lowest threshold that independent rows would support or, failing that, that meets the target. */
    int keptIfIndependent(double share) {
        int likely = lowest(t -> isLikely(rows.rest() - rows.restFrom[t], rows.rest(), share));
        int counted = lowest(t -> rows.kept(t) >= share);
        return likely >= 0 ? likely : counted >= 0 ? counted : rows.last();
    }

    /** Tests thresholds from the strictest down, and returns the last before the first failure; -1 if none passes. */
    private int lowest(IntPredicate passes) {
        int t = rows.last();
        while (t >= 0 && passes.test(t)) {
            t--;
        }
        return t == rows.last() ? -1 : t + 1;
    }

    /** Returns whether the target would be supported if rows were independent. */
    private static boolean isLikely(long hits, long all, double share) {
        return Binomial.lowerBound(hits, all, ThresholdCounts.CONFIDENCE) >= share;
    }

    /**
     * Finds the lowest threshold with a guaranteed precision. The strictest thresholds drop too little to pass, so testing
     * starts anew at each of {@link #STARTS} with an equal part of the error rate. A test that passes hands its error rate on to
     * the next, and one that fails forfeits it.
     */
    Choice precision(double share) {
        int proven = -1;
        int likely = -1;
        int counted = -1;
        boolean allLikely = true;
        int started = 0;
        int parts = 0;
        double confidence = confidence(1);
        for (int t = rows.last(); t >= 0; t--) {
            if (rows.from(t) > 0 && rows.precision(t) >= share) {
                counted = t;
            }
            if (started < STARTS.length && rows.thresholds[t] <= STARTS[started]) {
                started++;
                parts++;
            }
            if (parts > 0
                    && counted == t
                    && rows.spamShare(t, confidence(parts)).isAtLeast(share)) {
                proven = t;
                confidence = confidence(parts);
            } else {
                parts = 0;
            }
            if (allLikely && isLikely(rows.from(t), rows.from(t), share)) {
                allLikely = isLikely(rows.spamFrom[t], rows.from(t), share);
                likely = allLikely ? t : likely;
            }
        }
        int chosen = proven >= 0 ? proven : likely >= 0 ? likely : counted >= 0 ? counted : rows.last();
        GroupedShare known = rows.spamShare(chosen, confidence);
        return new Choice(
                rows.thresholds[chosen], proven >= 0, rows.precision(chosen), known.lower(), known.needed(share));
    }

    /** Returns the confidence level for the given number of parts of the error rate. */
    private static double confidence(int parts) {
        return 1 - parts * (1 - ThresholdCounts.CONFIDENCE) / STARTS.length;
    }

    /** Finds the threshold with the lowest cost on these rows. */
    Choice cost(double fp, double fn) {
        int best = rows.cheapest(fp, fn, NONE);
        double cost = fp * rows.restFrom[best] + fn * (rows.spam() - rows.spamFrom[best]);
        double[] saved = rows.saved(fp, fn);
        double all = Arrays.stream(saved).sum();
        double twoSided = PermutationTest.probability(saved.length, seed, swapped -> {
            double sum = 0;
            for (int unit = 0; unit < saved.length; unit++) {
                sum += (1 - 2 * swapped[unit]) * saved[unit];
            }
            return sum;
        });
        return new Choice(
                rows.thresholds[best],
                all > 0 && twoSided / 2 < 1 - ThresholdCounts.CONFIDENCE,
                cost / (rows.spam() + rows.rest()),
                rows.highestCost(saved, fp, fn),
                0);
    }
}
