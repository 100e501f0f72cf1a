package org.parasift.train;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.text.Article;
import org.parasift.train.Objections.Change;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.eval.CrossValidator;
import org.parasift.train.internal.eval.CrossValidator.Fold;
import org.parasift.train.internal.eval.PairedComparison;
import org.parasift.train.internal.finetune.FineTuner;
import org.parasift.train.internal.result.ModelSelection;
import org.parasift.train.internal.result.ModelSelection.Candidate;
import org.parasift.train.internal.run.RunDetails;
import org.parasift.train.internal.text.Sketches;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.LabelAgreement;
import org.parasift.train.internal.tuning.LabelOptions;
import org.parasift.train.internal.tuning.StoryLoss;
import org.parasift.train.internal.tuning.TopicSetting;

/**
 * Cross-validates a fine-tuned model and one trained from scratch on the same folds, and selects the better one.
 * Articles that trained the base model are used for training but are not scored.
 *
 * <p>For single texts, the fine-tuned model is always selected, because one from scratch cannot clean articles.
 */
public final class FineTuneRun {
    private static final List<String> LABELS = List.of("on-topic", "spam");

    /** A lead in F1 that selects the model from scratch even if there are too few articles for a significance test. */
    private static final double DECISIVE = 0.2;

    /** Held-out scores on fewer articles do not show whether a model from scratch also works on other sites. */
    private static final int ENOUGH_ARTICLES = 100;

    /** A fine-tuned model has learned its labels if it follows this fraction of each class. */
    private static final double MOST_LABELS = 0.8;

    /** The steps that progress counts. The caller has done the first, which is reading the data. */
    private static final int STEPS = 6;

    private final TuningData data;

    /** The data with the standard labels. */
    private final Corpus corpus;

    private final TrainRun.Settings settings;
    private final Base base;
    private final FineTuner tuner;
    private final List<String> known;
    private final Set<String> knownIds;
    private final boolean allKnown;
    private final List<Example> leftOut = new ArrayList<>();
    private final Model tuned;

    /**
     * Describes the model to fine-tune.
     *
     * @param model a model that {@link FineTuner#supports}
     * @param name its name in output, such as {@code built-in}
     * @param development articles that were in view while it was developed, although it was not trained on them
     */
    public record Base(Model model, String name, List<Article> development) {
        public Base {
            development = List.copyOf(development);
        }
    }

    /** The chosen model with its scores and files, and the scores of all candidates. */
    public record Result(TrainRun.Result training, ModelSelection selection) {}

    private FineTuneRun(TuningData data, TrainRun.Settings settings, Base base) {
        this.data = data;
        this.corpus = data.standard();
        this.settings = settings;
        this.base = base;
        this.tuner = new FineTuner(base.model(), settings.seed());
        this.known = Evaluation.leaked(ParagraphClassifier.of(base.model()), corpus);
        this.knownIds = Set.copyOf(known);
        this.allKnown = corpus.counted().stream().allMatch(this::isKnown);
        this.tuned = tuner.fit(corpus, leftOut::add);
    }

    /** Returns whether data can be fine-tuned on: articles or single texts labelled {@code on-topic} and {@code spam}. */
    public static boolean supports(Corpus corpus) {
        return corpus.labels().equals(LABELS);
    }

    /**
     * Trains and compares the candidates.
     *
     * @param settings the folds and seed; the trainer, recipe and calibration apply to the model from scratch
     * @param progress receives the steps, and the folds of the chosen model
     */
    static RunDetails.FineTuning train(
            TuningData data, TrainRun.Settings settings, Base given, LabelOptions options, TrainRun.Progress progress) {
        Base base = new Base(CleaningLabels.STANDARD.named(given.model()), given.name(), given.development());
        if (data.corpus().plain()) {
            return new TableRun(data, data.standard(), settings, base.model(), base.name(), options).run(progress);
        }
        progress.step("fine-tuning", 1, STEPS);
        return new FineTuneRun(data, settings, base).run(progress);
    }

    private RunDetails.FineTuning run(TrainRun.Progress progress) {
        progress.step("training from scratch", 2, STEPS);
        List<Fold> scratchFolds = new ArrayList<>();
        TrainedModel scratch = TrainRun.train(
                corpus, settings, LabelOptions.MOST_PROBABLE, List.of(), (what, done, of) -> {}, scratchFolds::add);
        progress.step("cross-validating the fine-tuned model", 3, STEPS);
        List<Fold> tunedFolds = crossValidate(scratch.split());
        Scored heldOut = scored(scratch.predictions(), tunedFolds);
        Optional<Split> siteSplit = TrainRun.siteSplit(corpus, settings);
        if (siteSplit.isPresent()) {
            progress.step("cross-validating by site", 4, STEPS);
        }
        Optional<Scored> bySite = siteSplit.map(sites -> scored(
                TrainRun.crossValidate(corpus, settings, sites, LabelOptions.MOST_PROBABLE),
                allKnown ? List.of() : crossValidate(sites)));
        Baseline baseline = baseline(heldOut);
        Optional<String> forScratch = reasonForScratch(heldOut, bySite, baseline);

        // With other names than the standard ones, the files list the settings that --from-scratch would compare.
        Optional<Choice> choice = Candidates.defaults(data.corpus())
                .select(data.corpus(), settings, (what, done, of) -> {})
                .choice();

        progress.step("writing", 5, STEPS);
        TrainedModel chosen = data.named(
                        forScratch.isPresent() ? scratch.withRemovals() : fineTuned(scratch, tunedFolds))
                .withChoice(choice.map(Choice::lines).orElse(List.of()));
        for (Fold fold : forScratch.isPresent() ? scratchFolds : tunedFolds) {
            data.report(
                    fold.model(), forScratch.isPresent() ? fold.predictions() : scorable(fold.predictions()), progress);
        }
        ModelSelection selection = new ModelSelection(
                candidates(heldOut, bySite, baseline, forScratch.isEmpty()),
                forScratch.orElseGet(() -> reasonForFineTuning(heldOut, baseline)));
        List<String> warnings = warnings();
        Optional<String> objection = objection(
                forScratch.isPresent() ? heldOut.scratch() : heldOut.tuned(),
                forScratch.isPresent() ? DecisionPolicy.STANDARD : tuned.policy(),
                chosen.model());
        objection.ifPresent(found -> warnings.add(0, found + "."));
        if (forScratch.isPresent()) {
            warnings.add("the model from scratch knows only your labels, and none of the boilerplate that the "
                    + base.name() + " model removes. Check it on other articles.");
        }
        ObjectNode metrics = metrics(chosen, scratch, selection);
        choice.ifPresent(made -> made.writeTo(metrics.putArray("choice")));
        Function<List<Example>, Model> learner = forScratch.isPresent() ? settings.learner(corpus) : tuner::fit;
        return new RunDetails.FineTuning(
                chosen.warned(warnings).outcome(data.corpus(), settings.columns(), metrics, data.named(learner)),
                data.labels().named(base.model()),
                base.name(),
                selection,
                selection,
                forScratch.isPresent() ? List.of() : leftOut,
                objection);
    }

    /** Checks the labels, and compares the chosen model's held-out predictions with the base model under the same topic setting. */
    private Optional<String> objection(List<Prediction> ofChosen, DecisionPolicy policy, Model chosen) {
        Objections objections = new Objections(
                base.name(), data.labels(), SamplingUnits.of(corpus, settings.bySite()), settings.seed());
        Optional<String> reversed =
                objections.reversedLabels(Fold.decided(base.model().anySubject(), LABELS, corpus.counted())
                        .predictions());
        if (reversed.isPresent() || allKnown) {
            return reversed;
        }
        List<Example> rows = ofChosen.stream().map(Prediction::example).toList();
        return objections.worseOnArticles(new Change(
                Fold.decided(TopicSetting.like(chosen, base.model()), LABELS, rows)
                        .predictions(),
                ofChosen.stream().map(row -> row.decided(LABELS, policy)).toList()));
    }

    /** Adds the comparison. If the fine-tuned model has no held-out scores, those of the model from scratch replace them. */
    private ObjectNode metrics(TrainedModel chosen, TrainedModel scratch, ModelSelection selection) {
        ObjectNode json = chosen.metrics();
        if (allKnown) {
            json.remove("decisions");
            json.setAll(data.named(scratch).evaluation().toJson());
        }
        boolean ofTuned = selection.fineTuned() && !allKnown;
        json.put("scoresOf", ofTuned ? ModelSelection.FINE_TUNED : ModelSelection.FROM_SCRATCH);
        selection.writeTo(json.putObject("selection"));
        return json;
    }

    private List<Fold> crossValidate(Split split) {
        return CrossValidator.DEFAULT.map(
                split.folds(), fold -> Fold.decided(foldModel(split.train(fold)), LABELS, split.test(fold)));
    }

    private Model foldModel(List<Example> rows) {
        double drop = tuned.policy().drop();
        return TopicSetting.ofFold(tuner.fit(rows, drop).withDropThreshold(drop), tuned);
    }

    /** Holds the base model's decisions on the held-out rows, with its topic filter and without. */
    private record Baseline(Optional<Decisions> unchanged, Optional<Decisions> anyTopic) {
        double bestF1() {
            return Math.max(f1(unchanged), f1(anyTopic));
        }

        /** Returns whether a candidate without a topic filter loses clearly more story than the base model without one. */
        boolean losesStory(Optional<Decisions> candidate) {
            return anyTopic.flatMap(before -> candidate.map(after -> StoryLoss.of(before, after)))
                    .filter(StoryLoss::isClear)
                    .isPresent();
        }
    }

    private Baseline baseline(Scored heldOut) {
        List<Example> rows = heldOut.tuned().stream().map(Prediction::example).toList();
        Optional<Decisions> unchanged = ofBase(base.model(), rows);
        return new Baseline(
                unchanged, base.model().judgesSubject() ? ofBase(base.model().anySubject(), rows) : unchanged);
    }

    private static Optional<Decisions> ofBase(Model model, List<Example> rows) {
        return decisions(Fold.of(model, LABELS, rows).predictions(), model.policy());
    }

    private static double f1(Optional<Decisions> decisions) {
        return decisions.map(Decisions::f1).orElse(0.0);
    }

    /**
     * Holds both candidates' predictions for the rows that did not train the base model. If there are none, only the model from
     * scratch is scored, on all rows.
     */
    private record Scored(List<Prediction> scratch, List<Prediction> tuned, DecisionPolicy tunedPolicy) {
        Optional<Decisions> ofScratch() {
            return decisions(scratch, DecisionPolicy.STANDARD);
        }

        Optional<Decisions> ofTuned() {
            return decisions(tuned, tunedPolicy);
        }

        /** Returns by how much the model from scratch leads in spam F1. */
        double lead() {
            return f1(ofScratch()) - f1(ofTuned());
        }
    }

    private Scored scored(List<Prediction> scratch, List<Fold> folds) {
        return new Scored(scorable(scratch), allKnown ? List.of() : scorable(predictions(folds)), tuned.policy());
    }

    private static List<Prediction> predictions(List<Fold> folds) {
        return folds.stream().flatMap(fold -> fold.predictions().stream()).toList();
    }

    /** Returns the predictions that the evaluation covers: as in {@link Evaluation}, all of them if no article is new. */
    private List<Prediction> scorable(List<Prediction> rows) {
        return rows.stream().filter(row -> allKnown || !isKnown(row.example())).toList();
    }

    private boolean isKnown(Example row) {
        return knownIds.contains(row.article().id());
    }

    private Optional<String> reasonForScratch(Scored heldOut, Optional<Scored> bySite, Baseline baseline) {
        if (!tuner.supportsLanguage(corpus.counted())) {
            return Optional.of("the base model does not support the language of these articles");
        }
        if (allKnown
                || heldOut.lead() <= 0
                || bySite.filter(sites -> sites.lead() < 0).isPresent()
                || objectionToScratch(heldOut, baseline).isPresent()) {
            return Optional.empty();
        }
        SamplingUnits units = SamplingUnits.of(corpus, settings.bySite());
        boolean clear = heldOut.lead() >= DECISIVE
                || PairedComparison.of(LABELS, heldOut.tuned(), heldOut.scratch(), units, settings.seed())
                        .isClear();
        return clear ? Optional.of("its spam F1 is clearly higher") : Optional.empty();
    }

    /**
     * A model from scratch must beat the base model with either topic setting, and keep about as much of the story. On a
     * few articles, it replaces only a fine-tuned model that cannot learn them.
     */
    private Optional<String> objectionToScratch(Scored heldOut, Baseline baseline) {
        double lead = f1(heldOut.ofScratch()) - baseline.bestF1();
        if (lead <= 0) {
            return Optional.of("training from scratch is " + (lead <= -TrainedModel.VISIBLE ? "worse" : "no better")
                    + " than the " + base.name() + " model");
        }
        if (baseline.losesStory(heldOut.ofScratch())) {
            return Optional.of("training from scratch loses more story text");
        }
        boolean isRisky = corpus.articles().size() < ENOUGH_ARTICLES
                && new LabelAgreement(tuned, corpus.counted()).followsAtLeast(MOST_LABELS);
        return isRisky
                ? Optional.of("it follows your labels, and there are too few articles to train from scratch")
                : Optional.empty();
    }

    private String reasonForFineTuning(Scored heldOut, Baseline baseline) {
        if (allKnown) {
            return "it is the default when no article can be held out";
        }
        if (heldOut.lead() > 0) {
            return objectionToScratch(heldOut, baseline).orElse("training from scratch is not clearly better");
        }
        return heldOut.lead() <= -TrainedModel.VISIBLE
                ? "its spam F1 is higher than from scratch"
                : "training from scratch is not clearly better";
    }

    private static Optional<Decisions> decisions(List<Prediction> rows, DecisionPolicy policy) {
        return rows.isEmpty() ? Optional.empty() : Decisions.of(LABELS, rows, policy);
    }

    private TrainedModel fineTuned(TrainedModel scratch, List<Fold> folds) {
        List<Prediction> predictions = scorable(predictions(folds));
        Evaluation evaluation = Evaluation.of(LABELS, corpus, predictions, known, tuned.policy());
        return TrainedModel.fineTuned(
                tuned, base.name(), corpus, settings.seed(), scratch.split(), evaluation, predictions);
    }

    private List<Candidate> candidates(Scored heldOut, Optional<Scored> bySite, Baseline baseline, boolean fineTuned) {
        List<Candidate> candidates = new ArrayList<>();
        candidates.add(new Candidate(
                ModelSelection.FINE_TUNED, fineTuned, heldOut.ofTuned(), bySite.flatMap(Scored::ofTuned)));
        candidates.add(new Candidate(
                ModelSelection.FROM_SCRATCH, !fineTuned, heldOut.ofScratch(), bySite.flatMap(Scored::ofScratch)));
        Map<String, Optional<Decisions>> ofBase =
                new LinkedHashMap<>(Map.of(data.asCandidate(base.name()), baseline.unchanged()));
        if (base.model().judgesSubject() && !(fineTuned && TopicSetting.keepsFilter(tuned))) {
            ofBase.put(base.name() + " --any-topic", baseline.anyTopic());
        }
        ofBase.forEach(
                (name, counts) -> candidates.add(new Candidate(name, false, counts, bySite.flatMap(any -> counts))));
        return candidates;
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        int articles = corpus.articles().size();
        if (allKnown) {
            String own = base.model().manifest().get("scores.f1.spam");
            warnings.add("all articles trained the " + base.name() + " model, so neither it nor the fine-tuned model"
                    + " has a held-out score. Evaluate them on other articles."
                    + (own == null
                            ? ""
                            : " The " + base.name() + " model's own cross-validation gave an F1 of " + own + "."));
        } else if (!known.isEmpty()) {
            warnings.add(known.size() + " of " + articles + " articles trained the " + base.name()
                    + " model; they are used for training but excluded from the comparison.");
        }
        int seen = Sketches.of(base.development()).copies(corpus.articles()).size();
        if (seen > 0) {
            warnings.add(
                    "the built-in model was developed with " + (seen == articles ? "these" : seen + " of these")
                            + " articles (the seeds) in view, so its score and the fine-tuned score are optimistically biased.");
        }
        return warnings;
    }
}
