/**
 * Calibrates probabilities and selects thresholds on held-out folds. Internal: may change in any release. Start with {@code
 * CalibrationChoice} and {@code ThresholdChoice}; {@code MultiLabelCalibration} does both for multi-label models.
 */
@NullMarked
package org.parasift.train.internal.calibration;

import org.jspecify.annotations.NullMarked;
