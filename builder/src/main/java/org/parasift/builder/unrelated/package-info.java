/**
 * Trains the pass for advertisements and unrelated paragraphs.
 *
 * <p>Start with {@link org.parasift.builder.unrelated.UnrelatedTraining}. {@code UnrelatedData} collects each
 * {@code Text}, and {@code ContentTraining} fits the word weights. {@code Insertions} then generates the articles from which a
 * {@code RegressionTraining} learns what is out of place. {@code WordingTraining} and {@code PairTraining} do the same
 * for the English word pairs, on the texts of {@code WordingTexts}. {@code InsertedStoryTraining} fits the regression for
 * the body of an inserted story, on {@code FarmLayouts}.
 *
 * <p>{@link org.parasift.builder.unrelated.OffTopicTraining} then adds the score for single paragraphs that are not about
 * geopolitics, from {@code OffTopicData} and generated {@code Gibberish}.
 */
@NullMarked
package org.parasift.builder.unrelated;

import org.jspecify.annotations.NullMarked;
