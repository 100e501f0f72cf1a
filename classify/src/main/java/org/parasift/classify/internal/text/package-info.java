/**
 * Analyzes the language and layout of an article. Internal: may change in any release.
 *
 * <p>{@code LineForms} assigns a {@code LineForm} to lines that match {@code LinePatterns}. {@code WrappedLines} joins
 * hard-wrapped lines, and {@code LanguageCheck} detects languages the model was not trained on.
 */
@NullMarked
package org.parasift.classify.internal.text;

import org.jspecify.annotations.NullMarked;
