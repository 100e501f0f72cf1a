/** Reads a user's pretrained word vectors. The entry point is {@link org.parasift.train.vectors.VectorFile}. */
@NullMarked
package org.parasift.train.vectors;

import org.jspecify.annotations.NullMarked;
