package org.parasift.train.internal.metrics;

import java.util.function.DoublePredicate;

/** The binomial distribution, with exact Clopper-Pearson bounds for independent trials. */
public final class Binomial {
    private Binomial() {}

    /** Returns the probability of at most {@code hits} successes in {@code trials} trials with probability {@code p}. */
    public static double atMost(long hits, long trials, double p) {
        if (hits < 0 || trials < 0 || !(p >= 0 && p <= 1)) {
            throw new IllegalArgumentException(hits + " hits in " + trials + " trials of probability " + p);
        }
        if (hits >= trials || p == 0) {
            return 1;
        }
        if (p == 1) {
            return 0;
        }
        // Compute the terms as logarithms, because the first one underflows when there are many trials.
        double logOdds = Math.log(p) - Math.log1p(-p);
        double term = trials * Math.log1p(-p);
        double sum = Math.exp(term);
        for (long i = 1; i <= hits; i++) {
            term += Math.log((double) (trials - i + 1) / i) + logOdds;
            sum += Math.exp(term);
        }
        return Math.min(1, sum);
    }

    /** Returns the one-sided lower confidence bound of the success probability; 0 if there are no hits. */
    public static double lowerBound(long hits, long trials, double confidence) {
        return 1 - upperBound(trials - hits, trials, confidence);
    }

    /** Returns the one-sided upper confidence bound of the success probability; 1 if all trials are hits. */
    public static double upperBound(long hits, long trials, double confidence) {
        if (hits >= trials) {
            return 1;
        }
        // Solve P(at most hits successes) = 1 - confidence or, equivalently, P(fewer than misses failures) =
        // confidence, whichever has fewer terms.
        long misses = trials - hits;
        return hits < misses ? solve(hits, trials, 1 - confidence) : 1 - solve(misses - 1, trials, confidence);
    }

    /** Returns how many trials without a failure give a lower bound of at least {@code share}. */
    public static long trialsWithoutMiss(double share, double confidence) {
        if (!(share > 0 && share < 1 && confidence > 0 && confidence < 1)) {
            throw new IllegalArgumentException("share " + share + " with confidence " + confidence);
        }
        return (long) Math.ceil(Math.log(1 - confidence) / Math.log(share) - 1e-9);
    }

    /** Returns the two-sided p-value of McNemar's exact test, given how many rows only one model classifies correctly. */
    public static double mcNemar(long onlyA, long onlyB) {
        return Math.min(1, 2 * atMost(Math.min(onlyA, onlyB), onlyA + onlyB, 0.5));
    }

    /** Finds the p at which at most {@code hits} successes have probability {@code target}, which decreases with p. */
    private static double solve(long hits, long trials, double target) {
        double[] ends = bisect(60, p -> atMost(hits, trials, p) > target);
        return (ends[0] + ends[1]) / 2;
    }

    /** Halves [0, 1] repeatedly, and returns the ends of the interval in which a condition stops holding. */
    public static double[] bisect(int steps, DoublePredicate holds) {
        double low = 0;
        double high = 1;
        for (int i = 0; i < steps; i++) {
            double middle = (low + high) / 2;
            if (holds.test(middle)) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return new double[] {low, high};
    }
}
