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
 *   <li>{@code Generation} lists the stages of each kind of model, and {@code Pipeline} holds them.
 *   <li>{@code Session} runs them for a text: {@code Layout}, {@code ParagraphPredictor} ({@code Scorer},
 *       {@code ScoreAdjustment}, {@code TopicFilter}, {@code Link}, {@code Calibration}), {@code Rescorer}, {@code DecisionRule}.
 *   <li>{@code PagePredictions} scores a web page by its markup and applies the same rules.
 *   <li>{@code LegacyStages} holds the stages that only older models use.
 *   <li>{@code ModelFile} and {@code ModelSections} read and write a {@code Model}, as specified in
 *       {@code docs/reference/model-format.md}.
 * </ol>
 */
@NullMarked
package org.parasift.classify;

import org.jspecify.annotations.NullMarked;
