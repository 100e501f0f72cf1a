/**
 * Classifies text and removes boilerplate. Start with {@link org.parasift.classify.ArticleCleaner} or
 * {@link org.parasift.classify.ParagraphClassifier}.
 *
 * <pre>{@code
 * String story = ArticleCleaner.builtIn().anyTopic().clean(article).text();
 *
 * ParagraphClassifier classifier = ParagraphClassifier.load(Path.of("sections.psm"));
 * List<Verdict> verdicts = classifier.classifyTexts(texts);
 * Explanation why = classifier.explainText("The striker scored twice");
 * }</pre>
 *
 * <p>{@link org.parasift.classify.MultiLabelClassifier} assigns several labels to a text. {@link org.parasift.classify.ModelFile}
 * reads and writes a {@link org.parasift.classify.Model}. {@link org.parasift.classify.TemplateLearner} finds the lines that a
 * site repeats, and {@link org.parasift.classify.DuplicateFinder} the copies among cleaned articles.
 *
 * <p>The implementation is in the {@code internal} packages, which may change in any release.
 */
@NullMarked
package org.parasift.classify;

import org.jspecify.annotations.NullMarked;
