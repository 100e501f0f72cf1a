/**
 * Trains models from labelled data. Start with {@link org.parasift.train.Training}, which returns a {@link
 * org.parasift.train.TrainingResult}.
 */
@NullMarked
package org.parasift.train;

import org.jspecify.annotations.NullMarked;
