package org.parasift.train.internal.metrics;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.Function;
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
        double[][] byRound = new double[rounds][];
        SplittableRandom random = new SplittableRandom(seed);
        int[] counts = new int[articles];
        double[][] weights = new double[AT_ONCE][articles];
        for (int from = 0; from < rounds; from += AT_ONCE) {
            int first = from;
            int some = Math.min(AT_ONCE, rounds - from);
            for (int round = 0; round < some; round++) {
                draw(random, counts, weights[round]);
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

    private static void draw(SplittableRandom random, int[] counts, double[] weight) {
        for (int i = 0; i < counts.length; i++) {
            counts[random.nextInt(counts.length)]++;
        }
        for (int article = 0; article < counts.length; article++) {
            weight[article] = counts[article];
            counts[article] = 0;
        }
    }

    /** Returns a metric's 95% interval. */
    public Range range(int figure) {
        return new Range(low(figure), high(figure));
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
