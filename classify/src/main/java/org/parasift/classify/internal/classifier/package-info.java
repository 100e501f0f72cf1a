/**
 * Runs a model on articles and texts, on behalf of {@link org.parasift.classify.ParagraphClassifier}. Start with
 * {@link org.parasift.classify.internal.classifier.ArticleClassifier}.
 *
 * <p>It takes an {@code ArticleContext}, which is all that is known about one article, and returns an {@code ArticleScoring},
 * which computes the results on demand. Only the body of an {@code ExportedText} reaches the model. {@code TextScoring} handles
 * single texts, and a {@code Session} serves loops that must not allocate.
 */
@NullMarked
package org.parasift.classify.internal.classifier;

import org.jspecify.annotations.NullMarked;
