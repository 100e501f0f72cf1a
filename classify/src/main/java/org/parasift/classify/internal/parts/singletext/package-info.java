/**
 * Scores a text without an article, in a model that was fine-tuned on such texts. Internal: may change in any release.
 *
 * <p>Start with {@code SingleTextModel}, which has the weights. {@code SingleTextPass} applies them through a {@code
 * SingleTextScorer}, and training reads their inputs as {@code SingleTextRow}s.
 */
@NullMarked
package org.parasift.classify.internal.parts.singletext;

import org.jspecify.annotations.NullMarked;
