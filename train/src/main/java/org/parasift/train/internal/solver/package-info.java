/**
 * Solves linear models on a {@link FeatureMatrix}. The entry points are {@link LogisticTrainer}, {@link LibLinearSolver}
 * and {@link NaiveBayesTrainer}, which each return a {@link LinearFit}. {@link SvmSolver} fits all folds and labels of an
 * {@link SvmProblem} at once. {@link MarginScaling}, {@link PlattScaling} and
 * {@link IsotonicRegression} calibrate probabilities.
 */
@NullMarked
package org.parasift.train.internal.solver;

import org.jspecify.annotations.NullMarked;
