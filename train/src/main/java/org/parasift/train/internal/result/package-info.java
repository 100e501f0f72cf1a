/**
 * What a training run returns and writes. Internal: may change in any release. Start with {@code Outcome}, whose files {@code
 * TrainingOutput} names. {@code Choice} and {@code ModelSelection} record what the model was compared with.
 */
@NullMarked
package org.parasift.train.internal.result;

import org.jspecify.annotations.NullMarked;
