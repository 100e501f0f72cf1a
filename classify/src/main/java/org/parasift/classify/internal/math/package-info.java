/**
 * Computes scores from numbers, and knows neither text nor files. Internal: may change in any release.
 *
 * <p>Start with {@code weights.LinearWeights}, which stores and applies linear weights. {@code tree.Ensemble} evaluates boosted
 * trees.
 */
@NullMarked
package org.parasift.classify.internal.math;

import org.jspecify.annotations.NullMarked;
