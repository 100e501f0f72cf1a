package org.parasift.train.internal.metrics;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Estimates the sampling variation of metrics by resampling with replacement. Whole articles are drawn, because their paragraphs are
 * correlated.
 */
public final class Bootstrap {
    /** The number of rounds computed in one parallel batch, which bounds the memory for their draws. */
    private static final int AT_ONCE = 16;

    /** The sorted values of each metric over all rounds. */
    private final double[][] drawn;

    /** @param figures computes a fixed number of metrics from the draw count of each article; called from several threads */
    public Bootstrap(int articles, int rounds, long seed, Function<double[], double[]> figures) {
        this(articles, article -> article, articles, rounds, seed, figures);
    }

    /**
     * Makes the same draws, counted by groups of articles that are equivalent for the metrics.
     *
     * @param groupOf the group of each article, from 0 to {@code groups} - 1
     * @param figures computes one round's metrics from the number of draws in each group
     */
    public Bootstrap(
            int articles,
            IntUnaryOperator groupOf,
            int groups,
            int rounds,
            long seed,
            Function<double[], double[]> figures) {
        double[][] byRound = new double[rounds][];
        SplittableRandom random = new SplittableRandom(seed);
        int[] counts = new int[groups];
        double[][] weights = new double[AT_ONCE][groups];
        for (int from = 0; from < rounds; from += AT_ONCE) {
            int first = from;
            int some = Math.min(AT_ONCE, rounds - from);
            for (int round = 0; round < some; round++) {
                draw(random, articles, groupOf, counts, weights[round]);
            }
            IntStream.range(0, some)
                    .parallel()
                    .forEach(round -> byRound[first + round] = figures.apply(weights[round]));
        }
        drawn = new double[byRound[0].length][];
        Arrays.setAll(
                drawn,
                figure -> Arrays.stream(byRound)
                        .mapToDouble(of -> of[figure])
                        .sorted()
                        .toArray());
    }

    private static void draw(
            SplittableRandom random, int articles, IntUnaryOperator groupOf, int[] counts, double[] weight) {
        for (int i = 0; i < articles; i++) {
            counts[groupOf.applyAsInt(random.nextInt(articles))]++;
        }
        for (int group = 0; group < counts.length; group++) {
            weight[group] = counts[group];
            counts[group] = 0;
        }
    }

    /** Returns the lower end of a metric's 95% interval. */
    public double low(int figure) {
        return drawn[figure][(int) (drawn[figure].length * 0.025)];
    }

    /** Returns the upper end of a metric's 95% interval. */
    public double high(int figure) {
        return drawn[figure][(int) (drawn[figure].length * 0.975) - 1];
    }
}
