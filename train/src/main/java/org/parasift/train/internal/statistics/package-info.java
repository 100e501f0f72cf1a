/** Resampling methods: {@link Bootstrap} for intervals and {@link PermutationTest} for p-values. Not public API. */
@NullMarked
package org.parasift.train.internal.statistics;

import org.jspecify.annotations.NullMarked;
