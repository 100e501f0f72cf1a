package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.parasift.classify.Model;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.TrainingText;
import org.parasift.train.FineTuneRun;
import org.parasift.train.TrainRun;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.finetune.FineTuner;

/** Implements the default mode of {@code train} for labelled articles, which fine-tunes the {@code -m} model. */
record FineTuneTraining(Console console, ModelOption base, TrainRun.Progress progress, boolean toFile) {
    FinishedRun run(Corpus corpus, TrainRun.Settings settings) throws IOException {
        Model model = base.readNews(console);
        String name = base.isBuiltIn()
                ? base.shown()
                : String.valueOf(Path.of(base.shown()).getFileName());
        FineTuneRun.Result run =
                FineTuneRun.run(corpus, settings, new FineTuneRun.Base(model, name, Seeds.articles(console)), progress);
        return new FinishedRun(
                run.training(),
                TrainingText.of(run, settings.data(), toFile),
                run.selection().fineTuned()
                        ? new FineTuner(model, settings.seed())::fit
                        : ScratchTraining.learner(run.training(), settings),
                Optional.of(run.selection()));
    }
}
