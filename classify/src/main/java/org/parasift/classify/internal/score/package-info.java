/**
 * Scores the units of an article. Internal: may change in any release.
 *
 * <p>Start with {@code UnitScorer}. {@code TextModelScorer} implements it for text in the model's language,
 * {@code LanguageNeutralScorer} and {@code UnknownLanguageScorer} for other languages, and {@code MarkupScorer} for web
 * pages.
 *
 * <p>A {@code TextModel} gets its raw scores from a {@code LinearScorer}, a {@code NetworkScorer} or a {@code TreeScorer}, whose two stages
 * {@code ContextScorer} runs. Each {@code ScoreAdjustment} changes them, and the {@code OutputLayer} converts them to
 * probabilities.
 */
@NullMarked
package org.parasift.classify.internal.score;

import org.jspecify.annotations.NullMarked;
