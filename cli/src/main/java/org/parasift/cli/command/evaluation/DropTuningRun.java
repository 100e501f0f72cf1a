package org.parasift.cli.command.evaluation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.cli.command.evaluation.TuningReport.ModelWriter;
import org.parasift.cli.output.TuningText;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.eval.Predictions;
import org.parasift.train.internal.eval.RemovalNames;
import org.parasift.train.internal.eval.ScoresJson;
import org.parasift.train.internal.eval.Tuning;

/**
 * Selects the drop and review thresholds of a model that has labels to remove, and reports them.
 *
 * @param review the review threshold, or null for the model's
 * @param anyway whether the model's own training data is accepted
 */
record DropTuningRun(Tuning.Goal target, @Nullable Double review, UnitOption unit, boolean anyway) {
    /** Tunes a model on data with its labels. The function gives the writer of the tuned model. */
    TuningReport report(Model old, Corpus corpus, Function<Model, ModelWriter> writer) {
        Evaluation evaluation = Evaluation.of(ParagraphClassifier.of(old), corpus, Intervals.NONE);
        List<Prediction> predictions = Predictions.forAnyThreshold(old, evaluation.predictions());
        List<Prediction> removals = RemovalPredictions.of(old, predictions);
        List<String> found = predictions.stream()
                .map(row -> row.example().label())
                .distinct()
                .toList();
        if (removals.stream().map(row -> row.example().label()).distinct().count() < 2) {
            throw CorpusChecks.invalid(
                    corpus,
                    found.isEmpty() ? "no labelled rows" : "only " + String.join(" and ", found) + " rows",
                    "rows to keep and rows to remove that the model was not trained on");
        }
        List<String> files = TrainedOn.files(old, corpus);
        boolean known = evaluation.onTrainingData() || !files.isEmpty();
        if (known && !anyway) {
            String rows = corpus.standalone() ? "texts" : "articles";
            String seen = files.isEmpty() ? "all of these " + rows : String.join(", ", files);
            throw CorpusChecks.invalid(
                    corpus,
                    "the model was trained on " + seen,
                    "unseen " + rows + "; --anyway tunes on these without a guarantee");
        }
        SamplingUnits units = unit.of(corpus);
        Function<Tuning.Goal, Tuning> fromData =
                other -> Tuning.of(RemovalPredictions.LABELS, removals, units, other, reviewed(old.policy()), 1);
        Tuning chosen = fromData.apply(target);
        boolean isOfSpam = old.labels().size() == 2 && old.dropLabels().equals(List.of("spam"));
        Optional<Tuning> own = isOfSpam && !chosen.supported() && !known && target instanceof Tuning.MinKept kept
                ? Tuning.ofModel(old, predictions, units, kept, Optional.ofNullable(review))
                : Optional.empty();
        Tuning tuning = recounted(own.orElse(chosen), old, predictions);
        Optional<Tuning> best = known || tuning.supported()
                ? Optional.empty()
                : Tuning.bestSupported(target, fromData).map(other -> recounted(other, old, predictions));
        boolean byArticle = !known
                && !tuning.supported()
                && units.name().equals("site")
                && Tuning.of(
                                RemovalPredictions.LABELS,
                                removals,
                                SamplingUnits.of(corpus, false),
                                target,
                                Optional.empty(),
                                1)
                        .supported();
        boolean promised = tuning.supported() && !known;
        Model tuned = (own.isPresent()
                        ? RemovalPredictions.withThresholds(old, tuning.policy())
                        : withLabelThreshold(RemovalPredictions.withThresholds(old, tuning.policy())))
                .withManifest(manifest(old, corpus, tuning, promised));
        TuningText wording = new TuningText(RemovalNames.of(old));
        String text =
                wording.of(corpus, evaluation, tuning, own.isPresent(), known) + wording.alternatives(best, byArticle);
        return new TuningReport(
                text,
                () -> figures(corpus, old, tuning, evaluation, best),
                Optional.of(writer.apply(tuned)),
                promised || own.isPresent()
                        ? Optional.empty()
                        : Optional.of(corpus.file() + ": the data does not support " + TuningText.option(target)));
    }

    /** Makes the predicted label follow the drop threshold. A threshold on the sum of several labels belongs to none of them. */
    private static Model withLabelThreshold(Model model) {
        List<String> dropped = model.dropLabels();
        return dropped.size() == 1
                ? ModelImpl.of(model)
                        .withThreshold(dropped.getFirst(), model.policy().drop())
                : model;
    }

    private static Tuning recounted(Tuning tuning, Model old, List<Prediction> predictions) {
        return tuning.with(
                RemovalPredictions.counts(RemovalPredictions.withThresholds(old, tuning.policy()), predictions));
    }

    /** Returns the review threshold from the option, or else the model's if it has one. */
    private Optional<Double> reviewed(DecisionPolicy policy) {
        return review == null && policy.review() < policy.drop()
                ? Optional.of(policy.review())
                : Optional.ofNullable(review);
    }

    private static ObjectNode figures(
            Corpus corpus, Model old, Tuning tuning, Evaluation evaluation, Optional<Tuning> best) {
        RemovalNames names = RemovalNames.of(old);
        ObjectNode figures = tuning.toJson(names);
        TrainedOn.files(old, corpus).forEach(figures.putArray("trainedOn")::add);
        ScoresJson.addLeaked(figures, evaluation.leaked());
        evaluation
                .decided()
                .ifPresent(before -> figures.putObject("before")
                        .put("review", before.policy().review())
                        .put("drop", before.policy().drop())
                        .put("kept", before.counts().kept())
                        .put("recall", before.counts().recall())
                        .put("precision", before.counts().precision()));
        best.ifPresent(other ->
                figures.set("bestSupported", other.toJson(names).put("option", TuningText.option(other.goal()))));
        return figures;
    }

    private static Map<String, String> manifest(Model old, Corpus corpus, Tuning tuning, boolean promised) {
        RemovalNames names = RemovalNames.of(old);
        TreeMap<String, String> manifest = new TreeMap<>(old.manifest());
        manifest.keySet().removeIf(key -> key.startsWith("policy."));
        manifest.put("policy.goal", tuning.goal().text(names));
        manifest.put("policy.bound95", String.format(Locale.ROOT, "%.6f", tuning.bound()));
        manifest.put("policy.boundedMetric", tuning.boundedMetric(names));
        manifest.put("policy.supported", promised ? "yes" : "no");
        manifest.put(
                "policy.rows",
                Long.toString(tuning.decisions().spam() + tuning.decisions().rest()));
        manifest.put("policy.articles", Integer.toString(tuning.articles()));
        manifest.put(
                "policy.boundedBy", tuning.units().all() + " " + tuning.units().name() + "s");
        corpus.sha256ByFile().forEach((file, hash) -> manifest.put("policy.data.sha256." + file, hash));
        return manifest;
    }
}
