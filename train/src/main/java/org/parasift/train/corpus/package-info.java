/**
 * Reads labelled data and splits it into folds.
 *
 * <pre>{@code
 * Corpus corpus = CorpusReader.readCsv(Path.of("articles.csv"), CsvColumns.USUAL.withLabel("section"));
 * corpus.warnings().forEach(System.err::println);
 * Split split = Split.of(corpus, 1);
 * List<Example> training = split.train(0);
 * }</pre>
 *
 * <p>Start with {@link CorpusReader}, which returns a {@link Corpus} of {@link Example} rows, or throws an
 * {@link InputException} with the file, line and value. {@link MultiLabelCorpus} holds texts with any number of labels.
 * {@link Split} creates cross-validation folds that share no article, near-duplicate or, optionally, site.
 */
@NullMarked
package org.parasift.train.corpus;

import org.jspecify.annotations.NullMarked;
