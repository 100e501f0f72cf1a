package org.parasift.train.internal.calibration;

import java.util.Locale;

/** The methods of probability calibration. */
public enum CalibrationMethod {
    /** Selects the method with the lowest log loss on held-out folds. */
    AUTO,
    /** Keeps the trainer's probabilities. */
    NONE,
    /** A logistic curve for each label. */
    PLATT,
    /** A piecewise linear, increasing curve for each label. */
    ISOTONIC;

    /** Returns the name used in manifests and options, such as {@code platt}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
