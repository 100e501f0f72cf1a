package org.parasift.train;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.run.Outcome;

/** Trains and saves models for tests that read the files or the held-out predictions. */
public final class Runs {
    static final TrainRun.Settings DEFAULT_SETTINGS = new TrainRun.Settings(
            CsvColumns.USUAL, Optional.empty(), TrainerSpec.USUAL, 1, false, 0, CalibrationMethod.AUTO);

    private Runs() {}

    /** Prepares to train from scratch with one trainer, which is faster than comparing several. */
    public static Training fromScratch(Path data) throws IOException {
        return Training.of(data).trainer(TrainerSpec.USUAL).anyway();
    }

    /** Runs a training whose model gives each row one label, and saves it. */
    public static TrainRun.Result saved(Training training, Path file) throws IOException {
        return saved((Outcome.SingleLabel) training.run().details().outcome(), file);
    }

    static TrainRun.Result saved(Outcome.SingleLabel outcome, Path file) throws IOException {
        TrainingOutput files = outcome.save(file, TrainingOutput.readersOf(outcome.corpus()));
        return new TrainRun.Result(
                outcome.corpus(),
                outcome.split(),
                outcome.evaluation(),
                outcome.predictions(),
                outcome.model(),
                outcome.warnings(),
                files.model(),
                files.manifest(),
                files.metrics());
    }
}
