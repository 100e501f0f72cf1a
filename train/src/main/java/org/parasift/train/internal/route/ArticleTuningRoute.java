package org.parasift.train.internal.route;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.DecisionPolicy;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.eval.CrossValidator.Fold;
import org.parasift.train.internal.eval.ScoresJson;
import org.parasift.train.internal.options.Candidate;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.StartingModel;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.ModelSelection;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.result.ScoredModel;
import org.parasift.train.internal.route.ArticleComparison.HeldOut;
import org.parasift.train.internal.route.Objections.Change;
import org.parasift.train.internal.scratch.DefaultSettings;
import org.parasift.train.internal.scratch.LinearTraining;
import org.parasift.train.internal.tuning.LabelOptions;

/**
 * Fine-tunes on articles. It cross-validates the fine-tuned model and one from scratch on the same folds, and {@link
 * ArticleComparison} selects the better one.
 */
final class ArticleTuningRoute implements Route<Outcome> {
    /** The steps that progress counts. The caller has done the first, which is reading the data. */
    private static final int STEPS = 6;

    private final TuningData data;
    private final TrainingOptions options;

    /** The data with the standard labels. */
    private final Corpus corpus;

    ArticleTuningRoute(TuningData data, TrainingOptions options) {
        this.data = data;
        this.options = options;
        this.corpus = data.standard();
    }

    @Override
    public Outcome.FineTuning train(Progress progress) {
        StartingModel base = data.startingModel(options);
        progress.step("fine-tuning", 1, STEPS);
        ArticleFit tuned = new ArticleFit(base, corpus, options.seed());

        progress.step("training from scratch", 2, STEPS);
        Candidate settings = DefaultSettings.withLayout(corpus, Optional.empty());
        LinearTraining scratch = LinearTraining.of(
                corpus, () -> options.split(corpus), settings, options, Progress.silent(progress.readsFoldModels()));
        List<Fold> scratchFolds = scratch.fitted();

        progress.step("cross-validating the fine-tuned model", 3, STEPS);
        List<Fold> tunedFolds = tuned.crossValidate(scratch.split());
        HeldOut heldOut = HeldOut.of(tuned, scratch.predictions(LabelOptions.MOST_PROBABLE), tunedFolds);
        Optional<HeldOut> bySite = options.siteSplit(corpus).map(sites -> {
            progress.step("cross-validating by site", 4, STEPS);
            return HeldOut.of(
                    tuned,
                    LinearTraining.of(corpus, () -> sites, settings, options, Progress.NONE)
                            .predictions(LabelOptions.MOST_PROBABLE),
                    tuned.knowsAllArticles() ? List.of() : tuned.crossValidate(sites));
        });
        ModelSelection selection = new ArticleComparison(tuned, heldOut, bySite, options)
                .select(data.asCandidate(base.name()), data.labels().spam());
        boolean isTuned = selection.fineTuned();

        progress.step("writing", 5, STEPS);
        ScoredModel chosen = data.named(
                isTuned
                        ? tuned.scored(scratch.split(), tunedFolds)
                        : finished(scratch).withRemovals());
        for (Fold fold : isTuned ? tunedFolds : scratchFolds) {
            data.report(fold.model(), isTuned ? tuned.scorable(fold.predictions()) : fold.predictions(), progress);
        }
        Optional<String> objection = isTuned
                ? objection(tuned, heldOut.tuned(), heldOut.tunedPolicy(), tunedFolds)
                : objection(tuned, heldOut.scratch(), DecisionPolicy.STANDARD, scratchFolds);
        return new Outcome.FineTuning(
                Phrase.of(data.reason()),
                data.corpus(),
                chosen.warned(warnings(tuned, objection, isTuned)).finished(data.columns()),
                data.named(isTuned ? tuned.learner() : settings.learner(options.seed())),
                metrics(
                        chosen,
                        tuned.knowsAllArticles() ? Optional.of(finished(scratch)) : Optional.empty(),
                        selection),
                data.named(base),
                selection,
                selection,
                isTuned ? tuned.leftOut() : List.of(),
                objection);
    }

    /** Fits the model from scratch on all rows, which few runs need. */
    private ScoredModel finished(LinearTraining scratch) {
        return scratch.train(data.standard(options.labels()).withoutSelection(), List.of());
    }

    /** Checks the labels, and compares the chosen model's held-out predictions with the base model under each fold's topic filter. */
    private Optional<String> objection(
            ArticleFit tuned, List<Prediction> ofChosen, DecisionPolicy policy, List<Fold> folds) {
        StartingModel base = tuned.base();
        List<String> labels = corpus.labels();
        Objections objections =
                new Objections(base.name(), data.labels(), SamplingUnits.of(corpus, options.bySite()), options.seed());
        Optional<String> reversed = objections.reversedLabels(tuned.ofBase().onAnyTopic(corpus.counted()));
        if (reversed.isPresent() || tuned.knowsAllArticles()) {
            return reversed;
        }
        List<Prediction> ofBase = new ArrayList<>();
        for (Fold fold : folds) {
            List<Example> rows = tuned.scorable(fold.predictions()).stream()
                    .map(Prediction::example)
                    .toList();
            ofBase.addAll(fold.model()
                    .map(own -> tuned.ofBase().withFilterOf(own, rows))
                    .orElseGet(() -> tuned.ofBase().onAnyTopic(rows)));
        }
        return objections.worseOnArticles(new Change(
                ofBase,
                ofChosen.stream()
                        .map(row -> row.withDecidedLabel(labels, policy))
                        .toList()));
    }

    private static List<Problem> warnings(ArticleFit tuned, Optional<String> objection, boolean isTuned) {
        List<Problem> warnings = new ArrayList<>();
        objection.ifPresent(found -> warnings.add(Problem.of(found + ".")));
        warnings.addAll(tuned.warnings());
        if (!isTuned) {
            warnings.add(
                    Problem.of("the model from scratch knows only your labels, and none of the boilerplate that the "
                            + tuned.base().name() + " model removes. Check it on other articles."));
        }
        return warnings;
    }

    /** Adds the comparison. The scores of a {@code substitute} from scratch stand in if the fine-tuned model has no held-out ones. */
    private ObjectNode metrics(ScoredModel chosen, Optional<ScoredModel> substitute, ModelSelection selection) {
        ObjectNode json = chosen.metrics();
        substitute.ifPresent(scratch -> {
            json.remove("decisions");
            json.setAll(ScoresJson.of(data.named(scratch).evaluation()));
        });
        json.put("scoresOf", substitute.isPresent() ? ModelSelection.FROM_SCRATCH : selection.chosen());
        selection.writeTo(json.putObject("selection"));
        return json;
    }
}
