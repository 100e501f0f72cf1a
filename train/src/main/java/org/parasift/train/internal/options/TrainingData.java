package org.parasift.train.internal.options;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.internal.data.ArticleLabels;
import org.parasift.train.internal.data.CorpusChecks;

/**
 * The labelled data of a training run.
 *
 * @param corpus the rows; in multi-label data, the label of each is its whole cell
 * @param multiLabel the labels of each text, if it may have several
 * @param columns the columns that the data was read from, which the model remembers
 */
public record TrainingData(Corpus corpus, Optional<MultiLabelCorpus> multiLabel, CsvColumns columns) {
    /**
     * Describes data with one label per row.
     *
     * @throws InputException if there is only one label that is not one of the {@link ArticleLabels}, or a row has several
     */
    public static TrainingData of(Corpus corpus, CsvColumns columns) {
        return new TrainingData(CorpusChecks.trainableOrCorrecting(corpus), Optional.empty(), columns);
    }

    /** Describes texts with any number of labels each. */
    public static TrainingData of(MultiLabelCorpus corpus) {
        return new TrainingData(corpus.texts(), Optional.of(corpus), corpus.columns());
    }

    /** Returns the labels of each row that is trained on. */
    public List<List<String>> labelsByRow() {
        return multiLabel
                .map(texts ->
                        IntStream.range(0, texts.size()).mapToObj(texts::labels).toList())
                .orElseGet(() -> corpus.counted().stream()
                        .map(row -> List.of(row.label()))
                        .toList());
    }
}
