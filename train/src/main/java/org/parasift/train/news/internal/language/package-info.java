/**
 * Trains the language identifier of the built-in model. Internal: may change in any release.
 *
 * <p>{@code LanguageIdTraining} fits it to the samples that {@code LanguageIdData} reads.
 */
@NullMarked
package org.parasift.train.news.internal.language;

import org.jspecify.annotations.NullMarked;
