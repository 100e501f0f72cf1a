/**
 * Trains models of news articles: boosted trees over the features of a paragraph, among them linear scores of its words.
 * Start with {@link org.parasift.train.news.NewsTrainer}, which makes one model of {@link org.parasift.train.news.NewsData}
 * by {@link org.parasift.train.news.NewsSettings}. Then, in the order of its steps: {@code UnsupervisedKnowledge} (word
 * vectors and recurring lines, from articles without labels), {@code TextScoreTraining} (the linear scores) and
 * {@code SyntheticArticles} (articles with known foreign parts).
 *
 * <p>{@link org.parasift.train.news.BuiltInTraining} is the whole job for the built-in model, {@link
 * org.parasift.train.news.NewsPreset} that for a user's own articles: both hold parts of the data out ({@link
 * org.parasift.train.news.CrossValidation}) and learn calibration and thresholds from them ({@link
 * org.parasift.train.news.NewsDecisions}).
 *
 * <p>Only the built-in model needs {@code BuiltInStages}, which runs its cached steps with {@code ParagraphStages}, and
 * the training data of {@code org.parasift.train.news.internal.builtin}. Its hyperparameters are in the settings file of
 * {@code org.parasift.train.internal.settings}.
 */
@NullMarked
package org.parasift.train.news;

import org.jspecify.annotations.NullMarked;
