/** Facts that both the output and the report of a training run state. Start with {@link BaseComparison}. Not API. */
@NullMarked
package org.parasift.train.internal.summary;

import org.jspecify.annotations.NullMarked;
