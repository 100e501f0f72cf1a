package org.parasift.train.internal.scratch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.calibration.CalibrationChoice;
import org.parasift.train.internal.calibration.ThresholdChoice;
import org.parasift.train.internal.eval.CrossValidator;
import org.parasift.train.internal.eval.CrossValidator.Fold;
import org.parasift.train.internal.fit.ExtractedRows;
import org.parasift.train.internal.fit.Fitter;
import org.parasift.train.internal.options.Candidate;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.ScoredModel;
import org.parasift.train.internal.result.TrainingManifest;
import org.parasift.train.internal.tuning.LabelOptions;

/**
 * Cross-validates, calibrates and fits a model on the counted rows. The same data and options give the same model.
 *
 * @param fitted the first folds, which are already fitted
 */
public record LinearTraining(
        Corpus corpus,
        Split split,
        ExtractedRows rows,
        TrainerSpec trainer,
        TrainingOptions options,
        List<Fold> fitted) {
    /** Besides the folds, progress counts reading the data, the final fit, and writing. */
    private static final int OTHER_STEPS = 3;

    /** Prepares to train on given folds. */
    public static LinearTraining of(Corpus corpus, Supplier<Split> folds, Candidate settings, TrainingOptions options) {
        settings.recipe().compile(); // reports an invalid recipe on this thread
        // Extraction and splitting run in parallel, because neither keeps two cores busy.
        ForkJoinTask<ExtractedRows> extraction = ForkJoinTask.adapt(
                        () -> new ExtractedRows(corpus.counted(), settings.recipe()))
                .fork();
        Split split = folds.get();
        return new LinearTraining(corpus, split, extraction.join(), settings.trainer(), options, List.of());
    }

    /** Prepares to train with other settings on the same folds. The features are reused if the recipe is the same. */
    LinearTraining with(Candidate other) {
        ExtractedRows own =
                rows.recipe().equals(other.recipe()) ? rows : new ExtractedRows(corpus.counted(), other.recipe());
        return new LinearTraining(corpus, split, own, other.trainer(), options, List.of());
    }

    /** Fits all folds, and keeps them for {@link #train} and {@link #crossValidate}. */
    public LinearTraining validated() {
        return validated(true, any -> false);
    }

    /**
     * Fits the folds in batches, and keeps them for {@link #train} and {@link #crossValidate}.
     *
     * @param isEnough receives the {@link #uncalibrated} predictions after each batch, and says whether to stop
     */
    LinearTraining validated(boolean keepsModels, Predicate<List<Prediction>> isEnough) {
        List<Fold> done = new ArrayList<>();
        do {
            int first = done.size();
            int batch = Math.min(CrossValidator.DEFAULT.threads(), split.folds() - first);
            for (Fold fold : CrossValidator.DEFAULT.map(batch, i -> fold(first + i))) {
                done.add(keepsModels ? fold : new Fold(Optional.empty(), fold.predictions()));
            }
        } while (done.size() < split.folds() && !isEnough.test(predictions(done)));
        return new LinearTraining(corpus, split, rows, trainer, options, done);
    }

    /**
     * Trains the model.
     *
     * @param tried the settings that were compared, if any, with their scores
     * @param done receives each fold, in order
     */
    public ScoredModel train(LabelOptions labels, List<String> tried, Progress progress, Consumer<Fold> done) {
        int folds = split.folds();
        int steps = folds + OTHER_STEPS;
        // The final fit is independent of the folds, so it uses the core that the last fold leaves idle.
        ForkJoinTask<Model> onAll = ForkJoinTask.adapt(() -> {
            Model model = rows.fit(trainer, options.seed());
            return ModelImpl.of(model).withNames(rows.names(model));
        });
        int last = folds - 1;
        IntConsumer begins = fold -> {
            progress.step("fold " + (fold + 1) + " of " + folds, fold + 1, steps);
            if (fold == last) {
                onAll.fork();
            }
        };
        List<List<Prediction>> heldOut = heldOut(begins, done);
        if (last % CrossValidator.DEFAULT.threads() != 0) {
            onAll.fork();
        }
        CalibrationChoice chosen = calibrate(heldOut);
        ThresholdChoice thresholds = ThresholdChoice.of(chosen.folds(), corpus.labels(), labels);
        Evaluation evaluation = Evaluation.of(corpus.labels(), corpus, thresholds.predictions());
        progress.step("fitting on all rows", folds + 1, steps);
        SortedMap<String, String> manifest =
                TrainingManifest.of(corpus, split, evaluation, rows.recipe(), trainer, options.seed());
        manifest.put("calibration", chosen.text());
        manifest.putAll(TrainingManifest.ofChoice(tried));
        if (options.maxFeatures() > 0) {
            manifest.put("compact", Integer.toString(options.maxFeatures()));
        }
        Model model = ModelImpl.of(compact(ModelImpl.of(onAll.join()).with(chosen.calibration())))
                .withGolden(Fitter.GOLDEN);
        manifest.putAll(rows.provenance(trainer));
        model = withDropRule(thresholds.applyTo(model.withManifest(manifest)), thresholds, labels);
        progress.step("writing", steps - 1, steps);
        ScoredModel scored = new ScoredModel(split, evaluation, model, warnings(tried.size()));
        return hasSeenArticle() || !labels.dropLabels().isEmpty() ? scored : scored.requiringDropLabel();
    }

    /** Sets which labels cleaning removes, and from which probability. */
    private static Model withDropRule(Model model, ThresholdChoice thresholds, LabelOptions labels) {
        DecisionPolicy policy = model.policy();
        int spam = model.labels().indexOf(policy.dropLabel());
        Model ruled = spam < 0
                ? model
                : model.withPolicy(new DecisionPolicy(
                        policy.dropLabel(),
                        policy.review(),
                        thresholds.thresholds().dropThreshold(spam)));
        return labels.dropLabels().isEmpty() ? ruled : ruled.withDropLabels(labels.dropLabels());
    }

    private boolean hasSeenArticle() {
        return !corpus.standalone()
                && corpus.articles().stream()
                        .anyMatch(article -> article.paragraphs().size() > 1);
    }

    /** Returns calibrated out-of-fold predictions, fold by fold. */
    public List<Prediction> crossValidate(LabelOptions labels) {
        CalibrationChoice calibrated = calibrate(heldOut(fold -> {}, fold -> {}));
        return ThresholdChoice.of(calibrated.folds(), corpus.labels(), labels).predictions();
    }

    /** Returns the predictions of the {@link #fitted} folds without calibration or thresholds, fold by fold. */
    List<Prediction> uncalibrated() {
        return predictions(fitted);
    }

    private static List<Prediction> predictions(List<Fold> folds) {
        return folds.stream().flatMap(fold -> fold.predictions().stream()).toList();
    }

    private List<List<Prediction>> heldOut(IntConsumer begins, Consumer<Fold> done) {
        List<List<Prediction>> predictions = new ArrayList<>();
        CrossValidator.DEFAULT.run(
                split.folds(), this::fold, begins, done.andThen(fold -> predictions.add(fold.predictions())));
        return predictions;
    }

    /** Fold models are compacted like the final one, so that the calibration and scores hold for it. */
    private Fold fold(int fold) {
        if (fold < fitted.size()) {
            return fitted.get(fold);
        }
        List<Example> train = split.train(fold);
        return CrossValidator.canTrain(train)
                ? Fold.of(compact(rows.fit(train, trainer, options.seed())), corpus.labels(), split.test(fold))
                : Fold.constant(train, corpus.labels(), split.test(fold));
    }

    private Model compact(Model model) {
        return options.maxFeatures() > 0 ? ModelImpl.of(model).compact(options.maxFeatures()) : model;
    }

    private CalibrationChoice calibrate(List<List<Prediction>> heldOut) {
        return CalibrationChoice.of(
                heldOut,
                corpus.labels(),
                options.calibration(),
                constantFolds().findAny().isPresent());
    }

    private IntStream constantFolds() {
        return IntStream.range(0, split.folds()).filter(fold -> !CrossValidator.canTrain(split.train(fold)));
    }

    private List<String> warnings(int tried) {
        List<String> warnings = new ArrayList<>();
        if (tried > 1) {
            warnings.add("the settings were chosen among " + tried
                    + " on these folds, so the scores are optimistically biased.");
        }
        if (split.folds() < 2) {
            warnings.add(
                    "all " + corpus.articles().size()
                            + " articles form one group, so nothing could be held out; the scores are those of a constant prediction.");
        } else {
            constantFolds()
                    .forEach(fold -> warnings.add("fold " + (fold + 1)
                            + " holds out all rows of a label, so its scores are those of a constant prediction."));
        }
        warnings.addAll(ScoredModel.dataWarnings(corpus));
        return warnings;
    }
}
