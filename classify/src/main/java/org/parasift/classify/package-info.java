/**
 * Classifies paragraphs and removes boilerplate. Start with {@link org.parasift.classify.ArticleCleaner}.
 *
 * <p>It uses a {@link org.parasift.classify.ParagraphClassifier}, which has a built-in
 * model, is loaded from a {@code .psm} file or made of a {@link org.parasift.classify.Model}, and gives a
 * {@link org.parasift.classify.Verdict} for every paragraph of an article, or an
 * {@link org.parasift.classify.Explanation} whose reasons add up to the score. Loops that must not allocate use a
 * {@link org.parasift.classify.Session}.
 *
 * <p>How it works, in the order to read it:
 *
 * <ol>
 *   <li>{@code ParagraphClassifier}: verdicts and explanations; {@code DecisionPolicy}: where thresholds are applied
 *   <li>{@code ParagraphPredictor}: computes a paragraph's probabilities by the steps of a {@code Pipeline}: features, a
 *       {@code Scorer}, a {@code Link}, a {@code Calibration}
 *   <li>{@code Session}: has it judge the paragraphs of an article; {@code Guards} handle text that differs from what the model
 *       has learned; {@code LineForms} finds lines whose form says what they are, by {@code LinePatterns}
 *   <li>{@code Model}: all that is stored: recipe, labels, scorer, what features have learned, calibration, policy
 *   <li>{@code LinearWeights}: the scorer of linear models; {@code InlineWeights} are its small form for text scores
 *   <li>{@code TreeScorer}: that of boosted trees, which are {@code Trees}: {@code TreeNodes} to read,
 *       {@code CompleteTrees} and {@code BitSlicedTrees} to score; {@code RunSmoothing} takes neighbouring paragraphs into account
 *   <li>{@code ModelFile}: the file format, described byte by byte in {@code docs/reference/model-format.md}; {@code ModelSections} and
 *       the classes named after sections read and write its parts, through {@code ModelReader} and {@code ModelWriter}
 * </ol>
 */
@NullMarked
package org.parasift.classify;

import org.jspecify.annotations.NullMarked;
