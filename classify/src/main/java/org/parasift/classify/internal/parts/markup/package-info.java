/**
 * Scores the blocks of a web page, in any language. Internal: may change in any release.
 *
 * <p>Start with {@code MarkupModel}, which is what is stored.
 * {@code BlockScores} applies its {@code BlockModel} to {@code BlockRows}. {@code BlockFeatures}
 * computes the rows from a {@code PageTree}, through {@code BlockText} and {@code BlockLayout}. {@code PooledColumns} adds
 * to the second stage. {@code StoryParts} finds the headline, standfirst and captions.
 * {@code PlaceColumns} describes what introduces a paragraph, for tree models too.
 *
 * <p>{@code MarkupScorer} gives the scores of the blocks to a table.
 */
@NullMarked
package org.parasift.classify.internal.parts.markup;

import org.jspecify.annotations.NullMarked;
