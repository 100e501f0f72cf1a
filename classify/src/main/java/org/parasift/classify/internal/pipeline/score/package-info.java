/**
 * Scores the units of an article. Internal: may change in any release.
 *
 * <p>Start with {@code UnitScorer}. {@code TextModelScorer} implements it for text,
 * {@code UnknownLanguageScorer} for text that the model cannot read, and {@code MarkupScorer} for web pages.
 *
 * <p>A {@code TextModel} gets its raw scores from a {@code Scorer}, such as {@code NetworkScorer} or {@code LinearScorer}.
 * Each {@code ScoreAdjustment} changes them, and the {@code OutputLayer} converts them to probabilities.
 */
@NullMarked
package org.parasift.classify.internal.pipeline.score;

import org.jspecify.annotations.NullMarked;
