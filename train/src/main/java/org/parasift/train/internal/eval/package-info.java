/**
 * Cross-validates, compares and tunes models. Start with {@link CrossValidator}. {@link Tuning} selects thresholds,
 * {@link PairedComparison} compares two models, and {@link Agreement} compares two sets of labels.
 */
@NullMarked
package org.parasift.train.internal.eval;

import org.jspecify.annotations.NullMarked;
