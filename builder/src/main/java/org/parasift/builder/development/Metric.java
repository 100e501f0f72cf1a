package org.parasift.builder.development;

import java.util.List;
import org.parasift.train.internal.eval.PairedComparison;
import org.parasift.train.internal.eval.PairedComparison.Difference;
import org.parasift.train.internal.metrics.PermutationTest;

/**
 * A metric of both models on one set.
 *
 * @param difference the values, and the 95% interval of their difference from a paired bootstrap over sites
 * @param sites the number of sites, or other units, that were resampled
 * @param significant whether the sample shows that the models differ
 */
public record Metric(String name, Kind kind, Difference difference, int sites, boolean significant) {
    /** Smaller differences are rounding errors. */
    static final double SAME = 1e-9;

    /** Lists what a metric can measure. Higher values are better, except for {@link #DAMAGE}. */
    public enum Kind {
        /** The fraction of story that is kept. */
        STORY,
        /** A number of texts or places where story is lost. */
        DAMAGE,
        /** Any other quality of cleaning. */
        OTHER,
        /** A result of a rule that {@code clean} does not use. */
        BASELINE
    }

    /** A part of a whole, such as the kept characters of a line. */
    record Fraction(double part, double whole) {
        static Fraction sum(List<Fraction> fractions) {
            return new Fraction(
                    fractions.stream().mapToDouble(Fraction::part).sum(),
                    fractions.stream().mapToDouble(Fraction::whole).sum());
        }
    }

    /** Returns whether there are enough sites for a meaningful interval. */
    public boolean hasInterval() {
        return sites >= PermutationTest.MIN_UNITS;
    }

    /** Returns whether a worse value means that more story is lost. */
    public boolean measuresStoryLoss() {
        return kind == Kind.STORY || kind == Kind.DAMAGE;
    }

    /** Returns whether B has the worse value, significantly or not. */
    boolean isWorse() {
        return kind == Kind.DAMAGE ? difference.value() > SAME : difference.value() < -SAME;
    }

    /** Returns the F1 of a comparison, which is significant exactly if {@code compare} would say so. */
    static Metric f1(String name, PairedComparison comparison) {
        return new Metric(name, Kind.OTHER, comparison.f1(), comparison.units().all(), comparison.isClear());
    }

    /**
     * Returns the average precision of a comparison. Only its interval decides significance: a permutation test would
     * mix probabilities that are calibrated differently.
     */
    static Metric averagePrecision(PairedComparison comparison) {
        Difference difference = comparison.averagePrecision();
        int sites = comparison.units().all();
        boolean significant = sites >= PermutationTest.MIN_UNITS && difference.clear();
        return new Metric("average precision", Kind.OTHER, difference, sites, significant);
    }
}
