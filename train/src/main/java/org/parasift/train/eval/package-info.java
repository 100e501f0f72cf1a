/**
 * Evaluates classifiers on labelled data.
 *
 * <pre>{@code
 * Corpus test = CorpusReader.readCsv(Path.of("test.csv"), CsvColumns.USUAL);
 * Evaluation evaluation = Evaluation.of(ParagraphClassifier.builtIn(), test);
 * System.out.println(evaluation); // precision, recall, F1 and support by label
 * evaluation.errors().forEach(System.out::println);
 * }</pre>
 *
 * <p>Start with {@link Evaluation}, which holds the {@link Scores} of a classifier and of the baselines, and a
 * {@link Prediction} per row. {@link Decisions} counts what cleaning would remove. {@link MultiLabelScores} evaluates
 * multi-label classifiers. {@link HeldOutPredictions} lists the errors of either kind, and writes them for correction.
 * {@link MostDoubtful} selects the unlabelled texts to label next.
 */
@NullMarked
package org.parasift.train.eval;

import org.jspecify.annotations.NullMarked;
