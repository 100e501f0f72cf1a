/**
 * Defines the training rows and texts that all news models share. Internal: may change in any release.
 *
 * <p>Start with {@code NewsExamples}, which has the labels, and {@code Kinds}. Generators assemble articles from
 * {@code SyntheticParagraph}s, which they fill with {@code Phrases}, {@code WrittenTexts} and the sentences that
 * {@code Prose} finds. This package does not use {@code org.parasift.train.news}, which depends on it.
 */
@NullMarked
package org.parasift.train.news.internal.examples;

import org.jspecify.annotations.NullMarked;
