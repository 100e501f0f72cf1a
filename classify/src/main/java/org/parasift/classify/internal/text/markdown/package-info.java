/**
 * Reads Markdown, in linear time and without changing an offset. Internal: may change in any release.
 *
 * <p>Start with {@code Markdown}, which lists the departures from the specification. It runs two passes over a
 * {@code Source}. {@code BlockReader} finds the blocks, with {@code Containers}, {@code Fence}, {@code Tables} and
 * {@code Definitions}. {@code InlineReader} then reads their content, with {@code Links} and {@code Emphasis}.
 * {@code LooseTargets} and {@code LooseEmphasis} accept what converters write against the specification.
 */
@NullMarked
package org.parasift.classify.internal.text.markdown;

import org.jspecify.annotations.NullMarked;
