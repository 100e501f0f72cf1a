/**
 * Scores the units of an article. Internal: may change in any release.
 *
 * <p>Start with {@code UnitScorer}. {@code TextModelScorer} implements it for text, {@code RuleScorer} for a fixed
 * score, and {@code UnknownLanguageScorer} for text that the model cannot read. The parts of a model add their own.
 *
 * <p>A {@code TextModel} gets its raw scores from a {@code Scorer}, such as {@code LinearScorer} or a network.
 * Each {@code ScoreAdjustment} changes them, and the {@code OutputLayer} converts them to probabilities.
 */
@NullMarked
package org.parasift.classify.internal.score;

import org.jspecify.annotations.NullMarked;
