package org.parasift.train;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.data.LabelledFile;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.TrainingData;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.route.Routes;

/** Runs routes directly, for tests that read the held-out predictions or set options that {@code Training} lacks. */
public final class Runs {
    private Runs() {}

    /** Returns the options for training from scratch with one trainer, which is faster than comparing several. */
    public static TrainingOptions.Builder oneTrainer() {
        return TrainingOptions.builder()
                .addTrainer(TrainerSpec.USUAL)
                .scratchOption("trainer")
                .anyway(true);
    }

    /** Reads data as {@link Training#of(Path)} does. */
    public static TrainingData read(Path data) throws IOException {
        LabelledFile<Corpus> file = LabelledFile.read(List.of(data));
        return TrainingData.of(file.corpus(), file.columns());
    }

    /** Trains with {@link #oneTrainer}. */
    public static Outcome.SingleLabel fromScratch(Path data) throws IOException {
        return train(read(data), oneTrainer(), Progress.NONE);
    }

    public static Outcome.SingleLabel train(TrainingData data, TrainingOptions.Builder options, Progress progress) {
        return (Outcome.SingleLabel) Routes.select(data, options.build()).train(progress);
    }

    public static TrainingOutput save(Outcome outcome, Path file) throws IOException {
        return outcome.save(file, TrainingOutput.readersOf(outcome.corpus()));
    }
}
