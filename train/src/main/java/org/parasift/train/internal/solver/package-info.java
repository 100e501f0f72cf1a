/** Solves linear models on a sparse matrix. Start with {@code LogisticTrainer}. */
@NullMarked
package org.parasift.train.internal.solver;

import org.jspecify.annotations.NullMarked;
