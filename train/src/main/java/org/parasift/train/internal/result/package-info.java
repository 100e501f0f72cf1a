/** Holds what a training run returns and writes. Start with {@code Outcome}. */
@NullMarked
package org.parasift.train.internal.result;

import org.jspecify.annotations.NullMarked;
