/**
 * Trains models from labelled data. Start with {@link org.parasift.train.Training}, which returns a {@link
 * org.parasift.train.TrainingResult}. {@link org.parasift.train.ThresholdTuning} selects a threshold for a trained model.
 */
@NullMarked
package org.parasift.train;

import org.jspecify.annotations.NullMarked;
