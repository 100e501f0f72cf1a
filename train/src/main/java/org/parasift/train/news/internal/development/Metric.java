package org.parasift.train.news.internal.development;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleFunction;
import org.parasift.train.eval.PairedComparison;
import org.parasift.train.eval.PairedComparison.Difference;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.statistics.Bootstrap;
import org.parasift.train.internal.statistics.PermutationTest;

/**
 * A metric of both models on one set. Higher values are better.
 *
 * @param difference the values, and the 95% interval of their difference from a paired bootstrap over sites
 * @param sites the number of sites that were resampled
 * @param significant whether the sample shows that the models differ
 */
public record Metric(String name, Difference difference, int sites, boolean significant) {
    private static final int ROUNDS = 2000;
    private static final double SIGNIFICANCE_LEVEL = 0.05;

    /** The scores of both models for one row, article or page, and the number of its site. */
    record Observation(int site, double a, double b) {}

    /** The number and the summed scores of one site's observations. */
    private record Site(int count, double a, double b) {
        double lead() {
            return b - a;
        }
    }

    /** Returns whether there are enough sites for a meaningful interval. */
    public boolean hasInterval() {
        return sites >= PermutationTest.MIN_UNITS;
    }

    /** Returns the F1 of a comparison, which is significant exactly if {@code compare} would say so. */
    static Metric f1(String name, PairedComparison comparison) {
        return new Metric(name, comparison.f1(), comparison.units().all(), comparison.isClear());
    }

    /**
     * Returns the average precision of a comparison. Only its interval decides significance: a permutation test would
     * mix probabilities that are calibrated differently.
     */
    static Metric averagePrecision(PairedComparison comparison) {
        Difference difference = comparison.averagePrecision();
        int sites = comparison.units().all();
        return new Metric(
                "average precision", difference, sites, sites >= PermutationTest.MIN_UNITS && difference.clear());
    }

    /** Compares the means of one or more observations, with the same tests as {@link PairedComparison}. */
    static Metric mean(String name, List<Observation> observations, long seed) {
        return ofSites(name, sites(observations), seed);
    }

    /** Compares the means like {@link #mean}, but gives every site the same weight. */
    static Metric meanOfSites(String name, List<Observation> observations, long seed) {
        List<Site> means = sites(observations).stream()
                .map(site -> new Site(1, site.a / site.count, site.b / site.count))
                .toList();
        return ofSites(name, means, seed);
    }

    private static List<Site> sites(List<Observation> observations) {
        Map<Integer, Site> sites = new TreeMap<>();
        for (Observation observation : observations) {
            sites.merge(
                    observation.site,
                    new Site(1, observation.a, observation.b),
                    (sum, next) -> new Site(sum.count + next.count, sum.a + next.a, sum.b + next.b));
        }
        return List.copyOf(sites.values());
    }

    private static Metric ofSites(String name, List<Site> sites, long seed) {
        Bootstrap bootstrap = new Bootstrap(sites.size(), ROUNDS, seed, draws -> {
            double lead = sum(sites, Site::lead, site -> draws[site]);
            return new double[] {lead / sum(sites, Site::count, site -> draws[site])};
        });
        double count = sum(sites, Site::count, site -> 1);
        Difference difference = new Difference(
                sum(sites, Site::a, site -> 1) / count,
                sum(sites, Site::b, site -> 1) / count,
                new Scores.Interval(bootstrap.low(0), bootstrap.high(0)));
        // Swapping the models on a site reverses the sign of its lead.
        double p = PermutationTest.probability(
                sites.size(), seed, swapped -> sum(sites, Site::lead, site -> 1 - 2 * swapped[site]));
        long differing = sites.stream().filter(site -> site.lead() != 0).count();
        boolean significant = differing >= PermutationTest.MIN_UNITS && difference.clear() && p < SIGNIFICANCE_LEVEL;
        return new Metric(name, difference, sites.size(), significant);
    }

    private static double sum(List<Site> sites, ToDoubleFunction<Site> value, IntToDoubleFunction weight) {
        double sum = 0;
        for (int site = 0; site < sites.size(); site++) {
            sum += weight.applyAsDouble(site) * value.applyAsDouble(sites.get(site));
        }
        return sum;
    }
}
