/**
 * Trains models of news articles from {@link org.parasift.train.news.NewsData}. This package is mostly for maintainers of
 * the built-in model. To train your own, use {@link org.parasift.train.Training}.
 *
 * <p>{@link org.parasift.train.news.BuiltInTraining} trains the built-in model. {@code BuiltInStages} runs its cached
 * steps, the last of which is {@code NetworkStage}. Its hyperparameters are in the settings file of {@code
 * org.parasift.train.internal.settings}.
 *
 * <p>{@link org.parasift.train.news.NewsPreset} trains boosted trees on a user's articles. {@link
 * org.parasift.train.news.NewsTrainer} fits one such model, using {@code UnsupervisedKnowledge} (word vectors and
 * recurring lines), {@code TextScoreTraining} (linear scores of words) and {@code SyntheticArticles}. {@link
 * org.parasift.train.news.NewsDecisions} learns its calibration and thresholds from a {@link
 * org.parasift.train.news.CrossValidation}.
 *
 * <p>{@code ParagraphStages} and the deprecated trainers built the tree model of releases up to 0.5.0.
 *
 * <p>The package-private classes both use and serve the public ones, so they would form a cycle in another package.
 * Steps that need none of these types are in the {@code internal} packages.
 */
@NullMarked
package org.parasift.train.news;

import org.jspecify.annotations.NullMarked;
