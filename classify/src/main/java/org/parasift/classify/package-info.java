/**
 * Classifies paragraphs and removes boilerplate. Start with {@link org.parasift.classify.ArticleCleaner}.
 *
 * <p>{@link org.parasift.classify.ParagraphClassifier} returns a {@link org.parasift.classify.Verdict} or an
 * {@link org.parasift.classify.Explanation} for each paragraph. It uses the built-in model, a {@code .psm} file or any
 * {@link org.parasift.classify.Model}. Use a {@link org.parasift.classify.Session} in loops that must not allocate.
 * {@link org.parasift.classify.DuplicateFinder} finds the copies among cleaned articles.
 *
 * <p>The implementation is in the {@code internal} packages, which may change in any release. To follow a prediction,
 * start at {@code internal.pipeline.Passes}. To follow the reading and writing of a model, start at {@code ModelSections}.
 */
@NullMarked
package org.parasift.classify;

import org.jspecify.annotations.NullMarked;
