/**
 * Identifies the language of a text. Internal: may change in any release.
 *
 * <p>Start with {@code LanguageDetector}.
 */
@NullMarked
package org.parasift.classify.internal.language;

import org.jspecify.annotations.NullMarked;
