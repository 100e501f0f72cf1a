package org.parasift.train.internal.route;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.parasift.classify.Model;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.StartingModel;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.ScoredModel;
import org.parasift.train.internal.result.TrainingManifest;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.LabelOptions;

/**
 * The data of a fine-tuning run, which works on {@link #standard}. Everything that leaves the run passes through this record,
 * and gets the labels of {@code corpus} back.
 */
record TuningData(Corpus corpus, CsvColumns columns, CleaningLabels labels) {
    Corpus standard() {
        return labels.standard(corpus);
    }

    /** Returns the model to fine-tune with the standard labels. It keeps its topic filter only if the user's labels allow one. */
    StartingModel startingModel(TrainingOptions options) {
        StartingModel given = options.start().get();
        Model model = CleaningLabels.STANDARD.named(labels.fitting(given.model()));
        return new StartingModel(
                standard(options.labels()).thresholds().applyTo(model), given.name(), given.development());
    }

    /** Returns the options for the standard labels, of which {@code spam} is removed without being named. */
    LabelOptions standard(LabelOptions options) {
        return options.withDropLabels(List.of())
                .withThresholds(options.thresholds().renamed(labels.names()::standard));
    }

    /** Says why the data is fine-tuned on. */
    String reason() {
        return labels.equals(CleaningLabels.STANDARD)
                ? "fine-tuning, because the labels are on-topic and spam"
                : "fine-tuning, because " + labels.story() + " marks the story and " + labels.spam()
                        + " what is removed";
    }

    /** Names the base model as a candidate. Its scores are without the topic filter unless the labels allow one. */
    String asCandidate(String baseName) {
        return labels.isAboutGeopolitics() ? baseName : baseName + " --any-topic";
    }

    void report(Optional<Model> model, List<Prediction> fold, Progress progress) {
        progress.fold(model.map(labels::named), fold.stream().map(labels::named).toList());
    }

    StartingModel named(StartingModel base) {
        return new StartingModel(labels.named(base.model()), base.name(), base.development());
    }

    Function<List<Example>, Model> named(Function<List<Example>, Model> learner) {
        return rows -> labels.named(learner.apply(labels.standard(rows)));
    }

    ScoredModel named(ScoredModel trained) {
        if (labels.equals(CleaningLabels.STANDARD)) {
            return trained;
        }
        Model model = labels.named(trained.model());
        List<Prediction> rows =
                trained.predictions().stream().map(labels::named).toList();
        Evaluation evaluation = Evaluation.of(
                corpus.labels(), corpus, rows, trained.evaluation().leaked(), model.policy());
        SortedMap<String, String> manifest = new TreeMap<>(model.manifest());
        manifest.put(TrainingManifest.LABELS, String.join(", ", corpus.labels()));
        if (!corpus.standalone()) {
            manifest.put(LabelOptions.THRESHOLDS, LabelOptions.NO_THRESHOLDS);
        }
        if (manifest.keySet().removeIf(key -> key.startsWith(TrainingManifest.F1))) {
            manifest.putAll(TrainingManifest.ofScores(evaluation.scores()));
        }
        return new ScoredModel(
                labels.named(trained.split()), evaluation, model.withManifest(manifest), trained.warnings());
    }
}
