package org.parasift.classify.internal.math.weights;

import java.util.List;

/**
 * Calibrates probabilities after the link function, so that about 80% of the paragraphs with probability 0.8 have that
 * label. Immutable and thread-safe.
 */
public sealed interface Calibration {
    /** Leaves probabilities unchanged. */
    Curve NONE = new None();

    /**
     * Calibrates the probabilities of all labels in place. They still sum to 1.
     *
     * @param probabilities one value per label, each between 0 and 1, summing to 1
     */
    void apply(double[] probabilities);

    /** {@return the number of labels this calibration requires, or 0 if it accepts any number} */
    int labels();

    /** Calibrates a single probability. With two labels, it applies to the second. */
    sealed interface Curve extends Calibration {
        /**
         * Calibrates a probability. The function is non-decreasing.
         *
         * @param probability a value between 0 and 1
         * @return the calibrated value, between 0 and 1
         */
        double apply(double probability);

        @Override
        default void apply(double[] probabilities) {
            probabilities[1] = apply(probabilities[1]);
            probabilities[0] = 1 - probabilities[1];
        }

        @Override
        default int labels() {
            return 2;
        }
    }

    /** Applies no calibration. */
    record None() implements Curve {
        @Override
        public double apply(double probability) {
            return probability;
        }

        @Override
        public void apply(double[] probabilities) {
            // unchanged
        }

        @Override
        public int labels() {
            return 0;
        }
    }

    /**
     * Applies Platt scaling: {@code logistic(slope * logit(p) + intercept)}.
     *
     * @param slope a positive, finite factor
     * @param intercept a finite offset
     */
    record Platt(double slope, double intercept) implements Curve {
        /**
         * Creates the curve.
         *
         * @param slope a positive, finite factor
         * @param intercept a finite offset
         */
        public Platt {
            if (!(slope > 0 && slope < Double.POSITIVE_INFINITY) || !Double.isFinite(intercept)) {
                throw new IllegalArgumentException("slope " + slope + ", intercept " + intercept);
            }
        }

        @Override
        public double apply(double probability) {
            double logit = StrictMath.log(probability) - StrictMath.log1p(-probability);
            return Logistic.of(slope * logit + intercept);
        }
    }

    /**
     * Applies isotonic regression: linear between the points, and constant outside them.
     *
     * @param from the uncalibrated probabilities, strictly ascending, at least one
     * @param to the calibrated probabilities, ascending
     */
    record Isotonic(List<Double> from, List<Double> to) implements Curve {
        /**
         * Creates the curve.
         *
         * @param from the uncalibrated probabilities
         * @param to the calibrated probabilities
         */
        public Isotonic {
            from = List.copyOf(from);
            to = List.copyOf(to);
            if (from.isEmpty() || from.size() != to.size()) {
                throw new IllegalArgumentException(from.size() + " and " + to.size() + " points");
            }
            for (int i = 0; i < from.size(); i++) {
                boolean inside = from.get(i) >= 0 && from.get(i) <= 1 && to.get(i) >= 0 && to.get(i) <= 1;
                boolean ascending = i == 0 || (from.get(i) > from.get(i - 1) && to.get(i) >= to.get(i - 1));
                if (!inside || !ascending) {
                    throw new IllegalArgumentException(
                            "point " + i + ": " + from.get(i) + " to " + to.get(i) + " (expected ascending in [0,1])");
                }
            }
        }

        @Override
        public double apply(double probability) {
            int high = 0;
            for (int end = from.size(); high < end; ) {
                int middle = (high + end) >>> 1;
                if (from.get(middle) < probability) {
                    high = middle + 1;
                } else {
                    end = middle;
                }
            }
            if (high == 0) {
                return to.getFirst();
            }
            if (high == from.size()) {
                return to.get(high - 1);
            }
            double share = (probability - from.get(high - 1)) / (from.get(high) - from.get(high - 1));
            return to.get(high - 1) + share * (to.get(high) - to.get(high - 1));
        }
    }

    /**
     * Calibrates each label against the rest and normalizes the results, which may change the most probable label. See
     * Zadrozny and Elkan, "Transforming classifier scores into accurate multiclass probability estimates" (2002).
     *
     * @param curves one curve per label, at least three
     */
    record PerLabel(List<Curve> curves) implements Calibration {
        /**
         * Creates the calibration.
         *
         * @param curves one curve per label
         */
        public PerLabel {
            curves = List.copyOf(curves);
            if (curves.size() < 3) {
                throw new IllegalArgumentException(
                        curves.size() + " curves (expected one for each of three labels or more)");
            }
        }

        @Override
        public void apply(double[] probabilities) {
            for (int l = 0; l < probabilities.length; l++) {
                probabilities[l] = curves.get(l).apply(probabilities[l]);
            }
            Link.toShares(probabilities);
        }

        @Override
        public int labels() {
            return curves.size();
        }
    }
}
