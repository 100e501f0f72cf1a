package org.parasift.train.fit;

import org.parasift.classify.Calibration;

/**
 * Fits a logistic curve to scores.
 *
 * @deprecated Use {@link PlattScaling}.
 */
@Deprecated(since = "0.4.0")
public final class Platt {
    private Platt() {}

    /** Calls {@link PlattScaling#fit}. */
    public static Calibration.Platt fit(double[] margin, boolean[] truth) {
        return PlattScaling.fit(margin, truth);
    }
}
