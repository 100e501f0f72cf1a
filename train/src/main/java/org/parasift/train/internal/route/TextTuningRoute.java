package org.parasift.train.internal.route;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ForkJoinTask;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.calibration.ThresholdChoice;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.eval.CrossValidator;
import org.parasift.train.internal.eval.CrossValidator.Fold;
import org.parasift.train.internal.eval.PairedComparison;
import org.parasift.train.internal.finetune.FineTuner;
import org.parasift.train.internal.finetune.TableTuner;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.StartingModel;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.Choice;
import org.parasift.train.internal.result.ModelSelection;
import org.parasift.train.internal.result.ModelSelection.Candidate;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.result.ScoredModel;
import org.parasift.train.internal.route.Objections.Change;
import org.parasift.train.internal.scratch.Candidates;
import org.parasift.train.internal.tuning.LabelOptions;

/**
 * Fine-tunes on single texts. The fine-tuned model, the base model and one from scratch are compared by the labels that {@code
 * predict} would give, and by the rows that {@code clean} would remove. The fine-tuned one is always selected, because one from
 * scratch cannot clean articles.
 */
final class TextTuningRoute implements Route<Outcome> {
    private static final String SPAM = "spam";

    /** The steps that progress counts. The caller has done the first, which is reading the data. */
    private static final int STEPS = 5;

    private final TuningData data;
    private final TrainingOptions options;

    /** The data with the standard labels. */
    private final Corpus corpus;

    private final List<String> labels;

    /** The options for that data, whose label {@code spam} is removed without being named. */
    private final LabelOptions labelOptions;

    TextTuningRoute(TuningData data, TrainingOptions options) {
        this.data = data;
        this.options = options;
        this.corpus = data.standard();
        this.labels = corpus.labels();
        this.labelOptions = data.standard(options.labels());
    }

    @Override
    public Outcome.FineTuning train(Progress progress) {
        StartingModel base = data.startingModel(options);
        Split split = options.split(corpus);
        progress.step("fine-tuning", 1, STEPS);
        FineTuner tuner = new FineTuner(base.model(), options.seed());
        List<Example> leftOut = new ArrayList<>();
        TableTuner.Folds table = tuner.table(corpus).folds(split);
        // What the final model learns for articles is independent of the folds, so that runs in parallel with them.
        ForkJoinTask<Model> onAll =
                ForkJoinTask.adapt(() -> table.ofAll(corpus, leftOut::add)).fork();

        List<List<Prediction>> folds;
        Candidates.Selected scratch;
        try {
            progress.step("cross-validating the fine-tuned model", 2, STEPS);
            folds = crossValidate(table, split, progress);
            progress.step("training from scratch", 3, STEPS);
            scratch = Candidates.defaults(corpus, Optional.empty()).select(corpus, () -> split, options, Progress.NONE);
        } finally {
            onAll.quietlyJoin(); // an interrupted run leaves no work behind
        }
        List<Prediction> ofScratch = scratch.training().predictions(labelOptions);
        Model tuned = onAll.join();
        boolean allowsThresholds =
                NetworkModel.find(tuned).flatMap(NetworkModel::singleTexts).isPresent();
        ThresholdChoice thresholds =
                ThresholdChoice.of(folds, labels, allowsThresholds ? labelOptions : labelOptions.withoutSelection());
        List<Prediction> ofTuned = thresholds.predictions();
        List<Example> rows = ofTuned.stream().map(Prediction::example).toList();
        List<Prediction> ofBase = Fold.of(base.model(), labels, rows).predictions();

        progress.step("writing", 4, STEPS);
        DecisionPolicy basePolicy = base.model().policy();
        ModelSelection selection = selection(base, counts(ofTuned), counts(ofScratch), counts(ofBase));
        Change removed = new Change(decided(ofBase, basePolicy), decided(ofTuned, tuned.policy()));
        ModelSelection removals = selection(
                base, removals(ofTuned, tuned.policy()), removalsFromScratch(ofScratch), removals(ofBase, basePolicy));
        Objections objections = new Objections(base.name(), data.labels(), SamplingUnits.of(corpus), options.seed());
        Optional<String> objection = objections
                .reversedLabels(ofBase)
                .or(() -> objections.worseOnTexts(new Change(ofBase, ofTuned), removed));
        List<Problem> warnings = warnings(base, ofTuned, ofScratch);
        objection.ifPresent(found -> warnings.addFirst(Problem.of(found + ".")));

        Evaluation evaluation = Evaluation.of(labels, corpus, ofTuned, List.of(), tuned.policy());
        ScoredModel scored = data.named(
                ScoredModel.fineTuned(thresholds.applyTo(tuned), base.name(), corpus, options.seed(), split, evaluation)
                        .withChoice(scratch.choice().lines())
                        .warned(warnings));
        return new Outcome.FineTuning(
                Phrase.of(data.reason()),
                data.corpus(),
                scored.finished(data.columns()),
                data.named(tuner::fitTexts),
                metrics(scored, selection, removals, scratch.choice()),
                data.named(base),
                selection,
                removals,
                leftOut,
                objection);
    }

    private List<List<Prediction>> crossValidate(TableTuner.Folds table, Split split, Progress progress) {
        List<List<Prediction>> folds = new ArrayList<>();
        CrossValidator.DEFAULT.run(
                split.folds(), fold -> Fold.of(table.without(fold), labels, split.test(fold)), first -> {}, fold -> {
                    data.report(fold.model(), fold.predictions(), progress);
                    folds.add(fold.predictions());
                });
        return folds;
    }

    private static ObjectNode metrics(
            ScoredModel scored, ModelSelection selection, ModelSelection removals, Choice choice) {
        ObjectNode metrics = scored.metrics().put("scoresOf", ModelSelection.FINE_TUNED);
        ObjectNode candidates = metrics.putObject("selection");
        selection.writeTo(candidates);
        removals.addTo(candidates, "removed");
        choice.addTo(metrics);
        return metrics;
    }

    private ModelSelection selection(StartingModel base, Decisions ofTuned, Decisions ofScratch, Decisions ofBase) {
        return new ModelSelection(
                List.of(
                        new Candidate(ModelSelection.FINE_TUNED, true, Optional.of(ofTuned), Optional.empty()),
                        new Candidate(ModelSelection.FROM_SCRATCH, false, Optional.of(ofScratch), Optional.empty()),
                        new Candidate(data.asCandidate(base.name()), false, Optional.of(ofBase), Optional.empty())),
                "it learns your labels, and can also clean articles");
    }

    private List<Prediction> decided(List<Prediction> rows, DecisionPolicy policy) {
        return rows.stream().map(row -> row.withDecidedLabel(labels, policy)).toList();
    }

    private Decisions removals(List<Prediction> rows, DecisionPolicy policy) {
        return Decisions.of(labels, rows, policy).orElseThrow();
    }

    /** A label threshold above 0.5 raises the drop threshold of a linear model, so it removes only what it labels spam. */
    private Decisions removalsFromScratch(List<Prediction> rows) {
        return counts(rows.stream()
                .map(row -> row.label().equals(SPAM) ? row.withDecidedLabel(labels, DecisionPolicy.STANDARD) : row)
                .toList());
    }

    /** Counts a row as dropped if its predicted label is spam. */
    private static Decisions counts(List<Prediction> rows) {
        long spam =
                rows.stream().filter(row -> row.example().label().equals(SPAM)).count();
        List<Prediction> predicted =
                rows.stream().filter(row -> row.label().equals(SPAM)).toList();
        long correct = predicted.stream().filter(row -> !row.isWrong()).count();
        return new Decisions(predicted.size(), correct, 0, 0, spam, rows.size() - spam);
    }

    private List<Problem> warnings(StartingModel base, List<Prediction> ofTuned, List<Prediction> ofScratch) {
        List<Problem> warnings = new ArrayList<>();
        if (!TrainedOn.files(base.model(), corpus).isEmpty()) {
            warnings.add(Problem.of("this data trained the " + base.name()
                    + " model, so its score and the fine-tuned score are optimistically biased."));
        }
        if (counts(ofScratch).f1() > counts(ofTuned).f1()
                && PairedComparison.of(labels, ofTuned, ofScratch, SamplingUnits.of(corpus), options.seed())
                        .isClear()) {
            warnings.add(Problem.of("the model from scratch labels these texts clearly better.")
                    .withRemedy(Phrase.of("If you do not need to clean articles, train with ")
                            .plus(Setting.FROM_SCRATCH)
                            .plus(".")));
        }
        return warnings;
    }
}
