package org.parasift.train.eval;

import java.util.Arrays;

/**
 * A lower confidence bound for a proportion of rows that are sampled in groups, such as paragraphs in articles.
 *
 * <p>All rows of a group may fail together, so binomial bounds are too high. Instead, each group is a bet against the
 * hypothesis that the proportion is at most {@code s}: it multiplies a stake by {@code 1 + part * (hits - s * rows) / (s *
 * scale)}. Under the hypothesis, the stake grows twentyfold with probability at most 5% (Waudby-Smith and Ramdas, Estimating
 * means of bounded random variables by betting, 2024). Most of the stake is bet in full, which is best when errors are rare;
 * the smaller bets survive groups that fail entirely. Single rows get the exact binomial bound.
 *
 * <p>The proof requires {@code scale} to be the largest possible group, which no sample reveals; and the largest observed
 * group lets one long article double the data needed. The scale is therefore the mean group size weighted by squared size:
 * the expected size of a failing group if the risk grows with the square of the size. This is exact for equal sizes, and
 * {@code GroupedShareTest} simulates unequal ones. Weighting by size alone (Kish) fails that simulation.
 */
final class GroupedShare {
    /** The part of each stake that is bet, and the stakes, which sum to 1. */
    private static final double[] PART = {1, 0.5, 0.2};

    private static final double[] STAKE = {0.8, 0.1, 0.1};

    private final double[] hits;
    private final double[] rows;
    private final double scale;
    private final double confidence;

    /** Whether each group is one row that hits or misses. */
    private final boolean single;

    /**
     * Creates a bound, ignoring empty groups.
     *
     * @param hits the successes in each group, which may be fractional
     * @param rows the rows in each group
     */
    GroupedShare(double[] hits, double[] rows, double confidence) {
        this.hits = hits;
        this.rows = rows;
        this.scale = scale(rows);
        this.confidence = confidence;
        this.single = scale <= 1 && Arrays.stream(hits).allMatch(hit -> hit == Math.rint(hit));
    }

    private static double scale(double[] rows) {
        double squares = 0;
        double cubes = 0;
        for (double size : rows) {
            squares += size * size;
            cubes += size * size * size;
        }
        return squares == 0 ? 1 : cubes / squares;
    }

    /** Approximates how far the bound lies below the observed proportion if errors are rare. */
    double margin() {
        return -Math.log(1 - confidence) * scale / Arrays.stream(rows).sum();
    }

    /** Returns whether the lower bound is at least {@code share}. */
    boolean isAtLeast(double share) {
        return single ? lower() >= share : stake(share) >= 1 / (1 - confidence);
    }

    /** Returns whether groups of these sizes could reach this bound if they had no errors. */
    boolean couldShow(double share) {
        return new GroupedShare(rows, rows, confidence).isAtLeast(share);
    }

    /** Returns the lower bound. */
    double lower() {
        if (single) {
            long all = Math.round(Arrays.stream(rows).sum());
            return all == 0
                    ? 0
                    : Binomial.lowerBound(Math.round(Arrays.stream(hits).sum()), all, confidence);
        }
        double shown = 0;
        double not = 1;
        for (int i = 0; i < 50; i++) {
            double middle = (shown + not) / 2;
            if (isAtLeast(middle)) {
                shown = middle;
            } else {
                not = middle;
            }
        }
        return shown;
    }

    /** Returns how many error-free groups like these, empty ones included, reach this bound. */
    long needed(double share) {
        double total = Arrays.stream(rows).sum();
        if (single) {
            long trials = Binomial.trialsWithoutMiss(share, confidence);
            return total == 0 ? trials : (long) Math.ceil(trials * rows.length / total);
        }
        double growth = Arrays.stream(rows)
                .map(size -> Math.log1p(size * (1 - share) / (share * scale)))
                .sum();
        return (long) Math.ceil(Math.log(1 / (STAKE[0] * (1 - confidence))) / (growth / rows.length));
    }

    /** Returns the final value of a stake of 1. */
    private double stake(double share) {
        double sum = 0;
        for (int bet = 0; bet < PART.length; bet++) {
            double log = Math.log(STAKE[bet]);
            for (int g = 0; g < rows.length; g++) {
                log += Math.log1p(Math.max(-1, PART[bet] * (hits[g] - share * rows[g]) / (share * scale)));
            }
            sum += Math.exp(log);
        }
        return sum;
    }
}
