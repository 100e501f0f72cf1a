/**
 * Trains models on labelled rows. {@link org.parasift.train.internal.fit.Fitter} is the entry point:
 *
 * <ol>
 *   <li>{@code MatrixExtractor} extracts the features of all rows into a {@code FeatureMatrix}.
 *   <li>{@code LinearTrainer} passes it, as a {@code MatrixDataset}, to the Tribuo trainer that a
 *       {@link org.parasift.train.fit.TrainerSpec} describes: {@link org.parasift.train.fit.SolverTrainer} for Parasift's
 *       solvers, or the one in a {@link org.parasift.train.fit.TrainerConfig}.
 *   <li>{@code LinearExport} converts the weights to a {@link org.parasift.classify.Model} and checks its probabilities.
 *   <li>{@link org.parasift.train.internal.fit.StrongestFeatures} recovers the names of the highest-weighted features.
 * </ol>
 *
 * <p>News models also use {@link org.parasift.train.internal.fit.TreeFitter} for boosted trees and
 * {@link org.parasift.train.internal.fit.TextScoreFitter} for n-gram scores. {@link org.parasift.train.internal.solver.PlattScaling} and
 * {@link org.parasift.train.internal.solver.IsotonicRegression} calibrate probabilities.
 */
@NullMarked
package org.parasift.train.fit;

import org.jspecify.annotations.NullMarked;
