/**
 * Compares feature extraction, prediction and training with Tribuo's text pipeline. Start with {@link ScoreBench};
 * {@code SameWeights} builds the two equivalent models.
 */
@NullMarked
package org.parasift.bench.model;

import org.jspecify.annotations.NullMarked;
