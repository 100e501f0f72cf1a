/**
 * Classifies paragraphs and removes boilerplate. Start with {@link org.parasift.classify.ArticleCleaner}.
 *
 * <p>{@link org.parasift.classify.ParagraphClassifier} returns a {@link org.parasift.classify.Verdict} or an
 * {@link org.parasift.classify.Explanation} for each paragraph. It uses the built-in model, a {@code .psm} file or any
 * {@link org.parasift.classify.Model}. Use a {@link org.parasift.classify.Session} in loops that must not allocate.
 *
 * <p>Read the implementation in this order:
 *
 * <ol>
 *   <li>{@code ParagraphClassifier} applies the {@code DecisionPolicy} and builds explanations.
 *   <li>{@code Session} opens an article; {@code Guards} handles text unlike the training data.
 *   <li>{@code ParagraphPredictor} runs the {@code Pipeline}: features, {@code Scorer}, {@code Link} and
 *       {@code Calibration}.
 *   <li>{@code LinearWeights} and {@code TreeScorer} are the scorers; {@code TopicFilter} adds the article's topic.
 *   <li>{@code ModelFile} and {@code ModelSections} read and write a {@code Model}, as specified in
 *       {@code docs/reference/model-format.md}.
 * </ol>
 */
@NullMarked
package org.parasift.classify;

import org.jspecify.annotations.NullMarked;
