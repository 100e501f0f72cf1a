/**
 * Holds the parts of a model, one per subpackage. Internal: may change in any release.
 *
 * <p>A part has its weights, their features, their sections of the model file and the passes that apply them. It knows
 * neither the order of the passes nor the model that holds it. Read them in the order in which an article meets them:
 *
 * <ol>
 *   <li>{@code layout.UnitReader} turns the article into units, with the line breaks that {@code segmenter.Segmenter} predicts.
 *   <li>{@code language.LanguageDetector} identifies its language.
 *   <li>{@code network.Network} scores the units of a text, and {@code markup.BlockScores} the blocks of a web page.
 *   <li>{@code topic.TopicClassifier} estimates its topic.
 *   <li>{@code unrelated.UnrelatedModel} finds pitches and paragraphs on another topic.
 *   <li>{@code rules} revises the predictions by hand-written rules. It shares {@code safeguard.Safeguard}, the table of
 *       reasons to keep a paragraph, with {@code unrelated}.
 *   <li>{@code singletext.SingleTextModel} rescores a text without an article, after fine-tuning.
 *   <li>{@code template.TemplateIndex} finds the lines that recur on its site.
 * </ol>
 *
 * <p>{@code settings.PassSettings} holds the numbers that are set by hand. {@code multilabel.MultiLabelModelImpl} is a text classifier
 * that needs no pipeline. {@code words.StrongestTerms} lists the words that speak most for each label.
 */
@NullMarked
package org.parasift.classify.internal.parts;

import org.jspecify.annotations.NullMarked;
