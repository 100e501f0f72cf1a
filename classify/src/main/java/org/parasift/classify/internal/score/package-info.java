/**
 * Scores the paragraphs of a text. Internal: may change in any release.
 *
 * <p>A {@code Scorer} is a {@code LinearScorer} or a {@code TreeScorer}, whose two stages {@code ContextScorer} runs.
 * Each {@code ScoreAdjustment} then changes the scores.
 */
@NullMarked
package org.parasift.classify.internal.score;

import org.jspecify.annotations.NullMarked;
