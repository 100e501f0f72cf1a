/** Computes metrics and confidence bounds on arrays. Start with {@code Metrics}, then {@code Bounds}. */
@NullMarked
package org.parasift.train.internal.metrics;

import org.jspecify.annotations.NullMarked;
