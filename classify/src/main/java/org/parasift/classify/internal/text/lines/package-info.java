/**
 * Finds the paragraphs of an article, and the form of each line. Internal: may change in any release.
 *
 * <p>Start with {@code Layout}. {@code LineGroups} finds its paragraphs, with a {@code LineJoiner} such as {@code JoiningRules}
 * for broken sentences. {@code LineForms} assigns a {@code LineForm} to the lines that match {@code LinePatterns}.
 */
@NullMarked
package org.parasift.classify.internal.text.lines;

import org.jspecify.annotations.NullMarked;
