/** Trains models on labelled rows. Start with {@code Fitter}. */
@NullMarked
package org.parasift.train.internal.fit;

import org.jspecify.annotations.NullMarked;
