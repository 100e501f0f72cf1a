/**
 * Revises predictions by hand-written rules, one per pass. Internal: may change in any release.
 *
 * <p>They run in this order: {@code CaptionPass}, {@code OwnHeadlinePass}, {@code ErrorPagePass}, {@code RepeatPass} with
 * {@code DoubledLines}, {@code EndingPass} and, after the decisions, {@code ShortItemPass}. {@code NetworkGuess} tells them
 * which scores they may override.
 */
@NullMarked
package org.parasift.classify.internal.parts.rules;

import org.jspecify.annotations.NullMarked;
