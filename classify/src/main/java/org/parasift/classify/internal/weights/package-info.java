/**
 * Stores linear weights compactly. Internal: may change in any release.
 *
 * <p>{@code Quantization} rounds weights to integers; {@code InlineWeights} stores them next to their keys.
 */
@NullMarked
package org.parasift.classify.internal.weights;

import org.jspecify.annotations.NullMarked;
