/**
 * Analyses an article's text for the feature families, which access it through {@link org.parasift.features.internal.page.AnalyzedPage}. Not part
 * of the API.
 *
 * <p>Start with {@link org.parasift.features.internal.text.ArticleText}, which holds the article in flat arrays.
 * {@link org.parasift.features.internal.text.ParagraphLayout} describes how paragraphs start and end,
 * {@link org.parasift.features.internal.text.ArticleEntries} looks each token up in the
 * {@link org.parasift.features.internal.text.WordEntries},
 * {@link org.parasift.features.internal.text.Vocabulary} numbers the distinct words, and
 * {@link org.parasift.features.internal.text.ContentWords} indexes the content words. Learned data is in
 * {@link org.parasift.features.internal.text.WordTable} and {@link org.parasift.features.internal.text.LineCounts}.
 */
@NullMarked
package org.parasift.features.internal.text;

import org.jspecify.annotations.NullMarked;
