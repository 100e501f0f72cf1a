/** Cross-validates, compares and tunes models. Start with {@code CrossValidator}. */
@NullMarked
package org.parasift.train.internal.eval;

import org.jspecify.annotations.NullMarked;
