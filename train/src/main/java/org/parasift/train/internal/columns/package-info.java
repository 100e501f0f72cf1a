/** Records in a model which columns it was trained on. Start with {@link TrainingColumns}. Not public API. */
@NullMarked
package org.parasift.train.internal.columns;

import org.jspecify.annotations.NullMarked;
