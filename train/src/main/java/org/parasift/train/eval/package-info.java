/**
 * Evaluates classifiers. Start with {@link org.parasift.train.eval.Evaluation}, which computes the
 * {@link org.parasift.train.eval.Scores} of a classifier and of the {@link org.parasift.train.internal.metrics.Baselines} on labelled
 * data. {@link org.parasift.train.internal.eval.Tuning} selects thresholds, {@link org.parasift.train.internal.eval.PairedComparison}
 * compares two models, and {@link org.parasift.train.internal.eval.Agreement} compares two sets of labels.
 */
@NullMarked
package org.parasift.train.eval;

import org.jspecify.annotations.NullMarked;
