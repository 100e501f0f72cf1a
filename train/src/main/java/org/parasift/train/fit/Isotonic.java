package org.parasift.train.fit;

import org.parasift.classify.Calibration;

/**
 * Fits a non-decreasing curve to probabilities.
 *
 * @deprecated Use {@link IsotonicRegression}.
 */
@Deprecated(since = "0.4.0")
public final class Isotonic {
    private Isotonic() {}

    /** Calls {@link IsotonicRegression#fit}. */
    public static Calibration.Isotonic fit(double[] probability, boolean[] truth) {
        return IsotonicRegression.fit(probability, truth);
    }
}
