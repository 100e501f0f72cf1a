/**
 * Checks the training files of the built-in model against the data manifest, the resource {@code training-data.csv}.
 * Start with {@link TrainingFiles}. Not public API.
 */
@NullMarked
package org.parasift.train.internal.data;

import org.jspecify.annotations.NullMarked;
