/**
 * Analyzes the language and layout of an article. Internal: may change in any release.
 *
 * <p>Start with {@code Layout}. {@code LineGroups} finds its paragraphs, with a {@code LineJoiner} for broken sentences.
 * {@code LineForms} assigns a {@code LineForm} to lines that match {@code LinePatterns}, and {@code LanguageCheck}
 * detects languages the model was not trained on.
 */
@NullMarked
package org.parasift.classify.internal.text;

import org.jspecify.annotations.NullMarked;
