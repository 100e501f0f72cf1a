/**
 * Trains models on labelled rows. {@link Fitter} is the entry point:
 *
 * <ol>
 *   <li>{@code MatrixExtractor} extracts the features of all rows into a {@code FeatureMatrix}, and {@link CommonFeatures}
 *       drops those that a model may not store.
 *   <li>{@code LinearTrainer} passes it to the Tribuo trainer that a {@link org.parasift.train.fit.TrainerSpec} describes.
 *   <li>{@code LinearExport} converts the weights to a {@link org.parasift.classify.Model} and checks its probabilities.
 *   <li>{@link WordRanking} stores in it which words speak most for each label.
 * </ol>
 *
 * <p>{@link SvmFolds} replaces the second step for an SVM, whose folds are fitted together with the final model.
 * {@link BinaryRelevance} trains multi-label models, and {@link TribuoFit} models that stay in Tribuo's format. The
 * markup model also uses {@link TreeFitter} for boosted trees and {@link TextScoreFitter} for n-gram scores.
 */
@NullMarked
package org.parasift.train.internal.fit;

import org.jspecify.annotations.NullMarked;
