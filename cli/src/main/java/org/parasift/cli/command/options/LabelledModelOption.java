package org.parasift.cli.command.options;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.NoModelException;
import org.parasift.cli.common.options.ModelOption;
import org.parasift.io.internal.template.TemplateCoverage;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.internal.finetune.FineTuner;
import org.parasift.train.internal.options.TrainingData;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.LabelOptions;
import org.parasift.train.internal.tuning.OldTreeModels;

/** The model options of a command that trains or scores on labelled data, whose labels may differ from the model's. */
public final class LabelledModelOption extends ModelOption {
    private boolean namesLabelOfData;

    /** Selects the built-in model unless the user names another. */
    public LabelledModelOption() {}

    /** Selects a model file, or the built-in model if it is null. */
    public LabelledModelOption(@Nullable Path model) {
        super(model);
    }

    @Override
    protected boolean awaitsLabels(Model read) {
        return namesLabelOfData && CleaningLabels.applyTo(read);
    }

    /** Makes reading leave {@code --drop-label} and {@code --threshold} to {@link #forLabels} if the model is a news model. */
    public LabelledModelOption forLabelledData() {
        namesLabelOfData = true;
        return this;
    }

    /** Returns the options for a model that is to be trained on this data, or throws {@link IllegalArgumentException}. */
    public LabelOptions labelOptions(TrainingData data) {
        List<String> labels = data.multiLabel().map(MultiLabelCorpus::labels).orElseGet(data.corpus()::labels);
        return new LabelOptions(
                !isMostProbable(),
                dropLabelsAmong(labels),
                thresholdsAmong(labels, data.multiLabel().isPresent()));
    }

    /**
     * Gives a news model the two labels of the data, if {@code --drop-label} or their names say which one is spam. Any other
     * model stays as it is.
     */
    public Model forLabels(Model read, Corpus data, Console console) {
        return withThresholds(named(read, data, console));
    }

    private Model named(Model read, Corpus data, Console console) {
        List<String> labels = data.spelledLike(read.labels()).labels();
        if (!CleaningLabels.applyTo(read) || read.labels().containsAll(labels)) {
            return withDropLabels(read);
        }
        if (CleaningLabels.STANDARD.sorted().containsAll(labels)) {
            return withDropLabels(CleaningLabels.STANDARD.named(read));
        }
        try {
            Optional<CleaningLabels> found = CleaningLabels.of(labels, dropLabelsAmong(labels));
            found.ifPresent(
                    pair -> console.say("labels    " + pair.story() + " is story and " + pair.spam() + " is spam"
                            + (read.judgesSubject() && !pair.isAboutGeopolitics() ? "; the topic filter is off" : "")));
            return found.map(pair -> pair.fitting(read)).orElse(read);
        } catch (IllegalArgumentException e) {
            throw new NoModelException(data.file() + ": " + e.getMessage(), e);
        }
    }

    /** Warns if the sites of the {@code --templates} file do not occur in labelled data. */
    public void checkTemplates(Corpus corpus, Console console) {
        TemplateCoverage coverage = templateCoverage();
        Example.byArticle(corpus.examples())
                .values()
                .forEach(rows -> coverage.add(rows.getFirst().input()));
        coverage.warn(console::complain);
    }

    /** Reads a model whose thresholds or weights are to be learned. */
    public Model readForLearning(Console console) throws IOException {
        Model read = read(console);
        OldTreeModels.refusal(read).ifPresent(message -> {
            throw new NoModelException(shown() + ": " + message);
        });
        return read;
    }

    /** Reads a model that can be fine-tuned. */
    public Model readNews(Console console) throws IOException {
        Model read = readForLearning(console);
        if (!FineTuner.supports(read)) {
            throw new NoModelException(shown()
                    + ": the model cannot be fine-tuned (expected the built-in model, or one fine-tuned from it)");
        }
        return read;
    }
}
