/**
 * Identifies the language of a text. Internal: may change in any release.
 *
 * <p>Start with {@code LanguageDetector}, which names a language, and its {@code EnglishCheck}, which measures how much
 * of a text is English. {@code LearnedDetector} implements both with trained weights, and {@code RuleBasedDetector} with
 * the rules of earlier models, in {@code LanguageIdentifier} and {@code LanguageCheck}. {@code Mojibake} detects text that was
 * decoded with the wrong charset.
 *
 * <p>{@code LanguagePass} records the language of an article, and {@code ForeignParagraphPass} protects its paragraphs in another.
 */
@NullMarked
package org.parasift.classify.internal.parts.language;

import org.jspecify.annotations.NullMarked;
