/**
 * Stores and applies linear weights. Internal: may change in any release.
 *
 * <p>Start with {@code LinearWeights}; {@code WeightChanges} derives new weights from it. {@code Quantization} rounds
 * weights to integers, a {@code WeightMatrix} stores them as floats or bytes, and {@code InlineWeights} next to their keys.
 */
@NullMarked
package org.parasift.classify.internal.math.weights;

import org.jspecify.annotations.NullMarked;
