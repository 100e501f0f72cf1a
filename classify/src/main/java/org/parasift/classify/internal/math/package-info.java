/** Holds the numeric building blocks of the learned parts. Start with {@code weights.LinearWeights}. */
@NullMarked
package org.parasift.classify.internal.math;

import org.jspecify.annotations.NullMarked;
