/**
 * Contains the network that scores the units of a text in any language. Internal: may change in any release.
 *
 * <p>Start with {@code Network}, which holds the stored parts. {@code NetworkInputs} encodes one {@code Window} of units
 * at a time, and {@code ForwardPass} applies the {@code Layers} to it. {@code OwnTerms} explains a score.
 *
 * <p>{@code NetworkPass} fills a table with the scores, through the {@code NetworkWorker} of a {@code NetworkScorer}.
 */
@NullMarked
package org.parasift.classify.internal.parts.network;

import org.jspecify.annotations.NullMarked;
