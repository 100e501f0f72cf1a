/**
 * Turns the predictions for an article into a cleaned text, on behalf of {@link org.parasift.classify.ArticleCleaner}. Start
 * with {@link org.parasift.classify.internal.cleaning.CleaningResult#of}.
 *
 * <p>{@code PhraseRules} override the model's {@code Predictions}, and {@code FieldRules} and {@code HeaderRules} apply them to
 * the parts of a press export that the model does not read. {@code CleaningResult} cuts the text and reports the reasons.
 */
@NullMarked
package org.parasift.classify.internal.cleaning;

import org.jspecify.annotations.NullMarked;
