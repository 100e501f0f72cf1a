package org.parasift.train;

import java.io.IOException;
import java.nio.file.Path;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.run.Outcome;
import org.parasift.train.internal.run.TrainingOutput;

/**
 * Trains a model that gives each text one label, with the defaults of {@link Training}, and writes it.
 *
 * <p>Prefer {@link Training}, which also takes lists and options, and finds columns with other names.
 */
public final class SingleLabelRun {
    private SingleLabelRun() {}

    /**
     * Trains on a file with the columns {@code text} and {@code label}, and writes the model with its manifest and
     * metrics. Throws {@link InputException} if the data is invalid.
     */
    public static TrainRun.Result run(Path data, Path output) throws IOException {
        TrainingOutput.check(output);
        Training training = Training.of(CorpusReader.readCsv(data, CsvColumns.USUAL));
        return TrainRun.save((Outcome.SingleLabel) training.run().details().outcome(), output);
    }
}
