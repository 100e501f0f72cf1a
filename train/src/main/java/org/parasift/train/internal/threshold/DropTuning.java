package org.parasift.train.internal.threshold;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.InputException;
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
 * The drop and review thresholds that were selected for a model that has labels to remove.
 *
 * @param before the model with its old thresholds, which the evaluation scores
 * @param keepsOwn whether the data does not support the target, and the model's own threshold is kept instead
 * @param isKnown whether the model was trained on the data
 * @param best the highest supported target, if the given one is not
 * @param isSupportedByArticle whether the target is supported only if articles count instead of sites
 */
public record DropTuning(
        Model before,
        Corpus corpus,
        Evaluation evaluation,
        Tuning.Goal target,
        Tuning tuning,
        boolean keepsOwn,
        boolean isKnown,
        Optional<Tuning> best,
        boolean isSupportedByArticle) {
    /**
     * Tunes a model on data with its labels.
     *
     * @param review the review threshold; by default the model's, if it has one
     * @param bySite whether the bounds count sites, if the data names several
     * @param anyway whether the model's own training data is accepted
     * @throws InputException if the data is unsuitable
     */
    public static DropTuning of(
            Model old, Corpus corpus, Tuning.Goal target, Optional<Double> review, boolean bySite, boolean anyway) {
        Evaluation evaluation = Evaluation.of(ParagraphClassifier.of(old), corpus, Intervals.NONE);
        List<Prediction> predictions = Predictions.forAnyThreshold(old, evaluation.predictions());
        List<Prediction> removals = RemovalPredictions.of(old, predictions);
        if (labels(removals).size() < 2) {
            List<String> found = labels(predictions);
            throw CorpusChecks.invalid(
                    corpus,
                    found.isEmpty() ? "no labelled rows" : "only " + String.join(" and ", found) + " rows",
                    "rows to keep and rows to remove that the model was not trained on");
        }
        List<String> files = TrainedOn.files(old, corpus);
        boolean known = evaluation.onTrainingData() || !files.isEmpty();
        if (known && !anyway) {
            throw trainedOn(corpus, files);
        }

        SamplingUnits units = SamplingUnits.of(corpus, bySite);
        DecisionPolicy policy = old.policy();
        Optional<Double> reviewed = review.or(() -> Optional.of(policy.review()).filter(own -> own < policy.drop()));
        Function<Tuning.Goal, Tuning> fromData =
                goal -> Tuning.of(RemovalPredictions.LABELS, removals, units, goal, reviewed, 1);
        Tuning chosen = fromData.apply(target);
        boolean isOfSpam = old.labels().size() == 2 && old.dropLabels().equals(List.of("spam"));
        Optional<Tuning> own = isOfSpam && !chosen.supported() && !known && target instanceof Tuning.MinKept kept
                ? Tuning.ofModel(old, predictions, units, kept, review)
                : Optional.empty();
        Tuning tuning = recounted(own.orElse(chosen), old, predictions);

        boolean needsAlternative = !known && !tuning.supported();
        Optional<Tuning> best = needsAlternative
                ? Tuning.bestSupported(target, fromData).map(other -> recounted(other, old, predictions))
                : Optional.empty();
        boolean byArticle = needsAlternative
                && units.name().equals("site")
                && Tuning.of(
                                RemovalPredictions.LABELS,
                                removals,
                                SamplingUnits.of(corpus, false),
                                target,
                                Optional.empty(),
                                1)
                        .supported();
        return new DropTuning(old, corpus, evaluation, target, tuning, own.isPresent(), known, best, byArticle);
    }

    private static List<String> labels(List<Prediction> rows) {
        return rows.stream().map(row -> row.example().label()).distinct().toList();
    }

    private static InputException trainedOn(Corpus corpus, List<String> files) {
        String rows = corpus.standalone() ? "texts" : "articles";
        String seen = files.isEmpty() ? "all of these " + rows : String.join(", ", files);
        return CorpusChecks.invalid(
                corpus,
                Problem.of("the model was trained on " + seen, "unseen " + rows)
                        .withRemedy(Phrase.of(Setting.ANYWAY).plus(" tunes on these without a guarantee")));
    }

    private static Tuning recounted(Tuning tuning, Model old, List<Prediction> predictions) {
        return tuning.with(
                RemovalPredictions.counts(RemovalPredictions.withThresholds(old, tuning.policy()), predictions));
    }

    /** Returns whether unseen data supports the target. */
    public boolean isGuaranteed() {
        return tuning.supported() && !isKnown;
    }

    /** Returns the model with the new thresholds, and with a manifest that says how they were selected. */
    public Model tuned() {
        Model model = RemovalPredictions.withThresholds(before, tuning.policy());
        List<String> dropped = model.dropLabels();
        // The predicted label follows the drop threshold. A threshold on the sum of several labels belongs to none of
        // them.
        if (!keepsOwn && dropped.size() == 1) {
            model = ModelLabels.of(model)
                    .withThreshold(dropped.getFirst(), model.policy().drop());
        }
        return model.withManifest(manifest());
    }

    private Map<String, String> manifest() {
        RemovalNames names = RemovalNames.of(before);
        TreeMap<String, String> manifest = new TreeMap<>(before.manifest());
        manifest.keySet().removeIf(key -> key.startsWith("policy."));
        manifest.put("policy.goal", tuning.goal().text(names));
        manifest.put("policy.bound95", String.format(Locale.ROOT, "%.6f", tuning.bound()));
        manifest.put("policy.boundedMetric", tuning.boundedMetric(names));
        manifest.put("policy.supported", isGuaranteed() ? "yes" : "no");
        manifest.put(
                "policy.rows",
                Long.toString(tuning.decisions().spam() + tuning.decisions().rest()));
        manifest.put("policy.articles", Integer.toString(tuning.articles()));
        manifest.put(
                "policy.boundedBy", tuning.units().all() + " " + tuning.units().name() + "s");
        corpus.sha256ByFile().forEach((file, hash) -> manifest.put("policy.data.sha256." + file, hash));
        return manifest;
    }

    /** Returns the figures, given the way to write a target as an option. */
    public ObjectNode toJson(Function<Tuning.Goal, String> option) {
        RemovalNames names = RemovalNames.of(before);
        ObjectNode figures = tuning.toJson(names);
        TrainedOn.files(before, corpus).forEach(figures.putArray("trainedOn")::add);
        ScoresJson.addLeaked(figures, evaluation.leaked());
        evaluation
                .decided()
                .ifPresent(old -> figures.putObject("before")
                        .put("review", old.policy().review())
                        .put("drop", old.policy().drop())
                        .put("kept", old.counts().kept())
                        .put("recall", old.counts().recall())
                        .put("precision", old.counts().precision()));
        best.ifPresent(other ->
                figures.set("bestSupported", other.toJson(names).put("option", option.apply(other.goal()))));
        return figures;
    }
}
