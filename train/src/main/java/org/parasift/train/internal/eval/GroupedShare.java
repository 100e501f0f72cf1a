package org.parasift.train.internal.eval;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.parasift.train.internal.metrics.Binomial;

/**
 * A lower confidence bound for the mean of a proportion over groups, such as the mean recall per article. It holds for any
 * distribution if the groups are independent draws from it.
 *
 * <p>Each group's proportion {@code x} is a bet against the hypothesis that the mean is at most {@code s}: it multiplies a
 * stake by {@code 1 + part * (x - s) / s}. Because {@code x} is never negative, the stake grows twentyfold with probability
 * at most 5% under the hypothesis (Waudby-Smith and Ramdas, Estimating means of bounded random variables by betting, 2024).
 * Most of the stake is bet in full, which is best when errors are rare; the smaller bets survive groups that fail entirely.
 *
 * <p>The proportion over all rows has no such bound: a sample can miss rare groups that are large enough to outweigh it. As a
 * precaution, the bet must also succeed with each group weighted by its size. This only lowers the bound, so it stays valid.
 * The sizes of groups that meet the target are capped, because a few very large ones would otherwise leave the others almost
 * no weight.
 */
final class GroupedShare {
    /** The part of each stake that is bet, and the stakes, which sum to 1. */
    private static final double[] PART = {1, 0.5, 0.2};

    private static final double[] STAKE = {0.8, 0.1, 0.1};

    /** The quantile at which the sizes are capped. If long groups are more common, they keep their weight. */
    private static final double SIZE_CAP = 0.97;

    /** The highest weight of a group that misses the target. The smallest bet survives it even if the group fails entirely. */
    private static final double MAX_LOSS_WEIGHT = 4;

    private final double[] proportions;

    /** Each group's capped size, relative to the mean capped size weighted by its square. */
    private final double[] weights;

    /** The same without the cap on sizes, so that errors in a long article count for more. */
    private final double[] lossWeights;

    private final int groups;
    private final boolean single;
    private final double confidence;

    /**
     * Creates a bound from the successes and rows of each non-empty group. Standalone rows ({@code single}) get the
     * exact binomial bound.
     */
    GroupedShare(double[] hits, double[] rows, boolean single, double confidence) {
        this.proportions = IntStream.range(0, rows.length)
                .filter(group -> rows[group] > 0)
                .mapToDouble(group -> Math.max(0, hits[group] / rows[group]))
                .toArray();
        double[] sizes = Arrays.stream(rows).filter(size -> size > 0).toArray();
        double[] capped = capped(sizes);
        double scale = Arrays.stream(capped).map(size -> size * size * size).sum()
                / Arrays.stream(capped).map(size -> size * size).sum();
        this.weights = Arrays.stream(capped).map(size -> size / scale).toArray();
        this.lossWeights = Arrays.stream(sizes)
                .map(size -> Math.min(size / scale, MAX_LOSS_WEIGHT))
                .toArray();
        this.groups = rows.length;
        this.single = single;
        this.confidence = confidence;
    }

    private static double[] capped(double[] sizes) {
        double cap = Arrays.stream(sizes)
                .sorted()
                .skip((long) (SIZE_CAP * Math.max(0, sizes.length - 1)))
                .findFirst()
                .orElse(0);
        return Arrays.stream(sizes).map(size -> Math.min(size, cap)).toArray();
    }

    /** Returns whether the lower bound is at least {@code share}. */
    boolean isAtLeast(double share) {
        return single ? lower() >= share : Math.min(stake(share, false), stake(share, true)) >= 1 / (1 - confidence);
    }

    /** Returns the lower bound. */
    double lower() {
        if (proportions.length == 0) {
            return 0;
        }
        if (single) {
            return Binomial.lowerBound(Math.round(Arrays.stream(proportions).sum()), proportions.length, confidence);
        }
        return Binomial.bisect(50, this::isAtLeast)[0];
    }

    /** Returns how many error-free groups like these, empty ones included, reach this bound. */
    long needed(double share) {
        long trials = trialsWithoutMiss(share);
        double growth = Arrays.stream(weights)
                .map(weight -> StrictMath.log1p(weight * (1 - share) / share))
                .sum();
        double weighted = single ? 0 : -StrictMath.log(STAKE[0] * (1 - confidence)) / growth;
        return weights.length == 0
                ? trials
                : (long) Math.ceil(Math.max((double) trials * groups / weights.length, weighted * groups));
    }

    /** Returns how many error-free groups of equal size reach this bound. */
    long trialsWithoutMiss(double share) {
        return Binomial.trialsWithoutMiss(share, single ? confidence : 1 - STAKE[0] * (1 - confidence));
    }

    /** Returns the final value of a stake of 1. */
    private double stake(double share, boolean weighted) {
        double sum = 0;
        for (int bet = 0; bet < PART.length; bet++) {
            double log = StrictMath.log(STAKE[bet]);
            for (int g = 0; g < proportions.length; g++) {
                double weight = proportions[g] < share ? lossWeights[g] : weights[g];
                double gain = (weighted ? weight : 1) * (proportions[g] - share) / share;
                log += StrictMath.log1p(Math.max(-1, PART[bet] * gain));
            }
            sum += StrictMath.exp(log);
        }
        return sum;
    }
}
