package org.parasift.train.internal.eval;

import java.util.Arrays;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.parasift.train.internal.metrics.Binomial;
import org.parasift.train.internal.metrics.PermutationTest;

/** Searches a grid for the threshold that labelled rows support; see {@code Tuning}. The seed is for the cost test. */
public record ThresholdSearch(ThresholdCounts rows, long seed) {
    /** Excludes no fold. */
    private static final int NONE = -1;

    /** The thresholds of a grid per unit of log-odds. */
    private static final int STEPS = 20;

    /** The drop thresholds at which tests of precision start. The guarantee requires them to be independent of the labels. */
    private static final double[] STARTS = {0.9999, 0.99, 0.95, 0.8, 0.5};

    /** The same for any model: the selected rows at each start, in multiples of the fewest that can pass a test. */
    private static final double[] STARTS_BY_COUNT = {1, 2, 4, 8, 16};

    /**
     * A threshold with its metric and bound.
     *
     * @param needed how many similar units without an error would support the target; 0 for a cost target
     */
    public record Choice(double threshold, boolean supported, double value, double bound, long needed) {}

    /** Returns the candidates for a drop threshold, ascending; the last is 1. */
    static double[] dropGrid() {
        return DoubleStream.concat(grid(-4, 20), DoubleStream.of(1)).toArray();
    }

    /** Returns thresholds in equal steps between two log-odds, ascending, rounded to four significant digits. */
    public static DoubleStream grid(int low, int high) {
        return IntStream.rangeClosed(low * STEPS, high * STEPS).mapToDouble(step -> {
            double p = 1 / (1 + Math.exp(-step / (double) STEPS));
            double unit = Math.pow(10, Math.floor(Math.log10(Math.min(p, 1 - p))) - 3);
            return Math.round(Math.round(p / unit) * unit * 1e13) / 1e13;
        });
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
        int likely = lowest(t -> isLikely(rows.negatives() - rows.falsePositives[t], rows.negatives(), share));
        int counted = lowest(t -> rows.kept(t) >= share);
        return likely >= 0 ? likely : counted >= 0 ? counted : rows.last();
    }

    /** Finds the strictest threshold with a guaranteed recall or, failing that, the strictest that meets the target. */
    public Choice recall(double share) {
        int proven = highest(t -> rows.recall(t) >= share && rows.recallShare(t).isAtLeast(share));
        int chosen = proven >= 0 ? proven : Math.max(0, highest(t -> rows.recall(t) >= share));
        GroupedShare known = rows.recallShare(chosen);
        return new Choice(
                rows.thresholds[chosen], proven >= 0, rows.recall(chosen), known.lower(), known.needed(share));
    }

    /** Tests thresholds from the loosest up, and returns the last before the first failure; -1 if none passes. */
    private int highest(IntPredicate passes) {
        int t = 0;
        while (t <= rows.last() && passes.test(t)) {
            t++;
        }
        return t - 1;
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

    /** Finds the lowest drop threshold with a guaranteed precision. */
    Choice dropPrecision(double share) {
        return precision(share, (start, t) -> rows.thresholds[t] <= STARTS[start]);
    }

    /** Finds the loosest threshold with a guaranteed precision, in whatever range the model's probabilities lie. */
    public Choice precision(double share) {
        long fewest = rows.precisionShare(0, confidence(1)).trialsWithoutMiss(share);
        return precision(share, (start, t) -> rows.selected(t) >= STARTS_BY_COUNT[start] * fewest);
    }

    /**
     * The strictest thresholds select too little to pass, so testing starts anew at several thresholds, each with an equal part of
     * the error rate. A test that passes hands its error rate on to the next, and one that fails forfeits it.
     *
     * @param hasStarted tells whether a start, given by its number, lies at or above a threshold
     */
    private Choice precision(double share, BiPredicate<Integer, Integer> hasStarted) {
        int proven = -1;
        int likely = -1;
        int counted = -1;
        boolean allLikely = true;
        int started = 0;
        int parts = 0;
        double confidence = confidence(1);
        for (int t = rows.last(); t >= 0; t--) {
            if (rows.selected(t) > 0 && rows.precision(t) >= share) {
                counted = t;
            }
            while (started < STARTS.length && hasStarted.test(started, t)) {
                started++;
                parts++;
            }
            if (parts > 0
                    && counted == t
                    && rows.precisionShare(t, confidence(parts)).isAtLeast(share)) {
                proven = t;
                confidence = confidence(parts);
            } else {
                parts = 0;
            }
            if (allLikely && isLikely(rows.selected(t), rows.selected(t), share)) {
                allLikely = isLikely(rows.truePositives[t], rows.selected(t), share);
                likely = allLikely ? t : likely;
            }
        }
        int chosen = proven >= 0 ? proven : likely >= 0 ? likely : counted >= 0 ? counted : rows.last();
        GroupedShare known = rows.precisionShare(chosen, confidence);
        return new Choice(
                rows.thresholds[chosen], proven >= 0, rows.precision(chosen), known.lower(), known.needed(share));
    }

    /** Returns the confidence level for the given number of parts of the error rate. */
    private static double confidence(int parts) {
        return 1 - parts * (1 - ThresholdCounts.CONFIDENCE) / STARTS.length;
    }

    /** Finds the threshold with the lowest cost on these rows. */
    public Choice cost(double fp, double fn) {
        int best = rows.cheapest(fp, fn, NONE);
        double cost = fp * rows.falsePositives[best] + fn * (rows.positives() - rows.truePositives[best]);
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
                cost / (rows.positives() + rows.negatives()),
                rows.highestCost(saved, fp, fn),
                0);
    }
}
