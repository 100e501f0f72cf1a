package org.parasift.builder.development;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.builder.development.Metric.Kind;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.eval.PairedComparison.Difference;
import org.parasift.train.internal.metrics.Bootstrap;
import org.parasift.train.internal.metrics.PermutationTest;

/** A statistic of both models' results, which can be recomputed for resampled sites. */
final class PairedStatistic<T> {
    private static final int ROUNDS = 2000;
    private static final double SIGNIFICANCE_LEVEL = 0.05;

    /** The results of A, followed by those of B. */
    private final List<T> results;

    /** The site of each observation, numbered without gaps. */
    private final int[] siteOf;

    private final int sites;
    private final ToDoubleBiFunction<List<T>, double[]> statistic;

    /** @param statistic computes the value from results and their weights */
    PairedStatistic(List<Observation<T>> observations, ToDoubleBiFunction<List<T>, double[]> statistic) {
        int[] numbers = observations.stream()
                .mapToInt(Observation::site)
                .distinct()
                .sorted()
                .toArray();
        this.results = Stream.concat(
                        observations.stream().map(Observation::a),
                        observations.stream().map(Observation::b))
                .toList();
        this.siteOf = observations.stream()
                .mapToInt(one -> Arrays.binarySearch(numbers, one.site()))
                .toArray();
        this.sites = numbers.length;
        this.statistic = statistic;
    }

    /** Compares the models with the same two tests as {@code PairedComparison}. */
    Metric compare(String name, Kind kind, long seed) {
        long differing = differingSites();
        Scores.Interval interval = differing == 0 ? new Scores.Interval(0, 0) : interval(seed);
        Difference difference = new Difference(value(site -> 1, site -> 0), value(site -> 0, site -> 1), interval);
        boolean significant = difference.clear()
                && differing >= PermutationTest.MIN_UNITS
                && PermutationTest.probability(sites, seed, this::lead) < SIGNIFICANCE_LEVEL;
        return new Metric(name, kind, difference, sites, significant);
    }

    /** Counts the sites whose results, taken from B, would change the value of A. */
    private long differingSites() {
        double ofA = value(site -> 1, site -> 0);
        return IntStream.range(0, sites)
                .mapToDouble(one -> value(site -> site == one ? 0 : 1, site -> site == one ? 1 : 0))
                .filter(mixed -> Math.abs(mixed - ofA) > Metric.SAME)
                .count();
    }

    private Scores.Interval interval(long seed) {
        Bootstrap bootstrap = new Bootstrap(sites, ROUNDS, seed, draws ->
                new double[] {value(site -> 0, site -> draws[site]) - value(site -> draws[site], site -> 0)});
        return new Scores.Interval(bootstrap.low(0), bootstrap.high(0));
    }

    /** Returns the lead of B after the models have swapped their results on the sites marked 1. */
    private double lead(double[] swapped) {
        IntToDoubleFunction own = site -> 1 - swapped[site];
        IntToDoubleFunction other = site -> swapped[site];
        return value(other, own) - value(own, other);
    }

    private double value(IntToDoubleFunction weightOfA, IntToDoubleFunction weightOfB) {
        double[] weights = new double[results.size()];
        for (int i = 0; i < siteOf.length; i++) {
            weights[i] = weightOfA.applyAsDouble(siteOf[i]);
            weights[siteOf.length + i] = weightOfB.applyAsDouble(siteOf[i]);
        }
        return statistic.applyAsDouble(results, weights);
    }
}
