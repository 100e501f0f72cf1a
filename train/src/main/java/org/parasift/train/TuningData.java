package org.parasift.train;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.parasift.classify.Model;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.LabelOptions;

/**
 * The data of a fine-tuning run, which works on {@link #standard}. Everything that leaves the run passes through this record,
 * and gets the labels of {@code corpus} back.
 */
record TuningData(Corpus corpus, CleaningLabels labels) {
    Corpus standard() {
        return labels.standard(corpus);
    }

    /** Names the base model as a candidate. Its scores are without the topic filter unless the labels allow one. */
    String asCandidate(String baseName) {
        return labels.isAboutGeopolitics() ? baseName : baseName + " --any-topic";
    }

    void report(Optional<Model> model, List<Prediction> fold, TrainRun.Progress progress) {
        progress.fold(model.map(labels::named), fold.stream().map(labels::named).toList());
    }

    Function<List<Example>, Model> named(Function<List<Example>, Model> learner) {
        return rows -> labels.named(learner.apply(labels.standard(rows)));
    }

    TrainedModel named(TrainedModel trained) {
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
        if (!corpus.plain()) {
            manifest.put(LabelOptions.THRESHOLDS, LabelOptions.NO_THRESHOLDS);
        }
        if (manifest.keySet().removeIf(key -> key.startsWith(TrainingManifest.F1))) {
            manifest.putAll(TrainingManifest.ofScores(evaluation.scores()));
        }
        return new TrainedModel(
                labels.named(trained.split()), evaluation, rows, model.withManifest(manifest), trained.warnings());
    }
}
