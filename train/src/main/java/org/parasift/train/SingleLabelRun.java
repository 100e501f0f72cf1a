package org.parasift.train;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.tuning.LabelOptions;

/**
 * Trains a model that gives each text one label, with the settings that {@code parasift train} selects for single texts.
 * It fine-tunes the built-in model if the texts are labelled {@code on-topic} and {@code spam}, and selects {@linkplain
 * org.parasift.classify.Model#labelThresholds label thresholds} for macro F1.
 * Use {@link TrainRun} to choose the trainer and recipe yourself.
 *
 * <pre>{@code
 * Model model = SingleLabelRun.run(Path.of("sections.csv"), Path.of("sections.psm")).model();
 * }</pre>
 */
public final class SingleLabelRun {
    private SingleLabelRun() {}

    /**
     * Trains on a file with the columns {@code text} and {@code label}, and writes the model with its manifest and
     * metrics. Throws {@link InputException} if the data is invalid.
     */
    public static TrainRun.Result run(Path data, Path output) throws IOException {
        TrainingOutput.requireFile(output);
        TrainRun.Settings settings = TrainRun.Settings.of(data, output);
        TrainRun.Progress silent = (what, done, of) -> {};
        Corpus corpus = CorpusReader.readCsv(data, settings.columns()).trainable();
        if (corpus.plain() && FineTuneRun.supports(corpus)) {
            FineTuneRun.Base base =
                    new FineTuneRun.Base(ParagraphClassifier.builtIn().model(), "built-in", List.of());
            return FineTuneRun.run(corpus, settings, base, silent).training();
        }
        List<Choice.Candidate> candidates = DefaultSettings.candidates(corpus, Optional.empty());
        if (candidates.size() == 1) {
            return TrainRun.run(
                    corpus, settings.with(candidates.get(0)), Optional.empty(), LabelOptions.DEFAULT, silent);
        }
        Choice choice = Choice.preferringFirst(corpus, settings, candidates, silent);
        return TrainRun.run(corpus, settings.with(choice.best()), Optional.of(choice), LabelOptions.DEFAULT, silent);
    }
}
