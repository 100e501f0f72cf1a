/** Adapts matrices, feature names and provenance to Tribuo. Start with {@code MatrixDataset}. */
@NullMarked
package org.parasift.train.internal.tribuo;

import org.jspecify.annotations.NullMarked;
