/**
 * Scores finished models on test data. Internal: may change in any release. {@link ModelComparison} compares two models,
 * {@link RemovedCharacters} counts what one removes, and {@link UnknownLabels} handles the rows that it cannot be scored on.
 */
@NullMarked
package org.parasift.train.internal.scoring;

import org.jspecify.annotations.NullMarked;
