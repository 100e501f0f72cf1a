/**
 * Compares two versions of the built-in model on its development sets. Not public API.
 *
 * <p>Start with {@link DevelopmentComparison}, which lists the sets. Each {@link DevelopmentSet} returns a {@link
 * SetResult} with its {@link Metric}s, {@link TrainingOverlap} finds the data that a model has seen, and {@link
 * SpeedComparison} times the models. The HTML benchmark shares {@link PageFolds} and {@link PageScore}.
 */
@NullMarked
package org.parasift.train.news.internal.development;

import org.jspecify.annotations.NullMarked;
