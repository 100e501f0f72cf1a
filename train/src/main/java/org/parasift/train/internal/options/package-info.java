/**
 * The input of a training run: {@code TrainingData}, {@code TrainingOptions} and a listener for its {@code Progress}. Internal: may
 * change in any release.
 */
@NullMarked
package org.parasift.train.internal.options;

import org.jspecify.annotations.NullMarked;
