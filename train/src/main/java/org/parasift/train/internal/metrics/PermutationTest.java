package org.parasift.train.internal.metrics;

import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;

/**
 * A paired permutation test of two models. It swaps their predictions at random, whole articles at a time, and compares the observed
 * difference with the resulting ones. The test is exact for any number of articles, but with five or fewer no outcome is
 * significant.
 */
public final class PermutationTest {
    /** The fewest articles that can be significant at 5%: six that agree have a two-sided probability of 2 / 64. */
    public static final int MIN_UNITS = 6;

    private static final int ROUNDS = 1000;

    /** Smaller differences are rounding errors. */
    private static final double SAME = 1e-9;

    private PermutationTest() {}

    /**
     * Returns the two-sided p-value. {@code lead} computes the lead, given whether each article is swapped (1) or not
     * (0).
     */
    public static double probability(int articles, long seed, ToDoubleFunction<double[]> lead) {
        SplittableRandom random = new SplittableRandom(seed);
        double[] swapped = new double[articles];
        double found = Math.abs(lead.applyAsDouble(swapped)) - SAME;
        int asExtreme = 1; // the observed lead counts as one permutation
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = 0; i < articles; i++) {
                swapped[i] = random.nextInt(2);
            }
            asExtreme += Math.abs(lead.applyAsDouble(swapped)) >= found ? 1 : 0;
        }
        return asExtreme / (1.0 + ROUNDS);
    }
}
