/** Computes metrics and confidence bounds on arrays. Start with {@code WeightedMetrics}. */
@NullMarked
package org.parasift.train.internal.metrics;

import org.jspecify.annotations.NullMarked;
