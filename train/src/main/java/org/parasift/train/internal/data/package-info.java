/** Reads and checks the inputs of a training run. Start with {@code LabelledFile}. */
@NullMarked
package org.parasift.train.internal.data;

import org.jspecify.annotations.NullMarked;
