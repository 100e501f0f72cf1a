package org.parasift.train.eval;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * How far figures vary from sample to sample: they are computed again and again for as many articles, drawn with replacement.
 * Whole articles are drawn, since paragraphs of one article resemble each other.
 */
final class Bootstrap {
    /** So many rounds are computed side by side; more would need memory for their draws. */
    private static final int AT_ONCE = 16;

    private final int rounds;

    /** Of each figure its values in all rounds, ascending. */
    private final double[][] drawn;

    /** @param figures of one round, given how often each article was drawn; always as many, and asked for by several threads */
    Bootstrap(int articles, int rounds, long seed, Function<double[], double[]> figures) {
        this(articles, article -> article, articles, rounds, seed, figures);
    }

    /**
     * The same draws, counted by groups of articles that the figures do not tell apart.
     *
     * @param groupOf each article, from 0 to {@code groups} - 1
     * @param figures of one round, given how many articles of each group were drawn
     */
    Bootstrap(
            int articles,
            IntUnaryOperator groupOf,
            int groups,
            int rounds,
            long seed,
            Function<double[], double[]> figures) {
        this.rounds = rounds;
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
        for (int f = 0; f < drawn.length; f++) {
            int figure = f;
            drawn[f] = Arrays.stream(byRound)
                    .mapToDouble(of -> of[figure])
                    .sorted()
                    .toArray();
        }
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

    /** Where 95 % of a figure's values begin. */
    double low(int figure) {
        return drawn[figure][(int) (rounds * 0.025)];
    }

    /** Where 95 % of a figure's values end. */
    double high(int figure) {
        return drawn[figure][(int) (rounds * 0.975) - 1];
    }
}
