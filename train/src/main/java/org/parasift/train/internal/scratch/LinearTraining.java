package org.parasift.train.internal.scratch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.model.SelfChecks;
import org.parasift.io.internal.problem.Problem;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.calibration.CalibrationChoice;
import org.parasift.train.internal.calibration.CalibrationMethod;
import org.parasift.train.internal.calibration.ThresholdChoice;
import org.parasift.train.internal.eval.CrossValidator;
import org.parasift.train.internal.eval.CrossValidator.Fold;
import org.parasift.train.internal.eval.Interrupts;
import org.parasift.train.internal.fit.ExtractedRows;
import org.parasift.train.internal.fit.Fitter;
import org.parasift.train.internal.fit.LinearTrainer;
import org.parasift.train.internal.fit.SvmFolds;
import org.parasift.train.internal.fit.WordRanking;
import org.parasift.train.internal.options.Candidate;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.ScoredModel;
import org.parasift.train.internal.result.TrainingManifest;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.LabelOptions;

/**
 * The cross-validation of one trainer and recipe on the counted rows, from which {@link #train} makes a calibrated model. The same
 * data and options give the same model.
 *
 * @param fitted the folds
 * @param svm the fit on all rows, if the trainer makes it together with the folds
 */
public record LinearTraining(
        Corpus corpus,
        Split split,
        ExtractedRows rows,
        TrainerSpec trainer,
        TrainingOptions options,
        List<Fold> fitted,
        Optional<SvmFolds> svm) {

    /** The progress of the cross-validation is counted in percent. */
    private static final int ALL = 100;

    /** Extracts the features, and cross-validates on given folds. */
    public static LinearTraining of(
            Corpus corpus, Supplier<Split> folds, Candidate settings, TrainingOptions options, Progress progress) {
        settings.recipe().compile(); // reports an invalid recipe on this thread
        // Extraction and splitting run in parallel, because neither keeps two cores busy.
        ForkJoinTask<ExtractedRows> extraction = ForkJoinTask.adapt(
                        () -> new ExtractedRows(corpus.counted(), settings.recipe()))
                .fork();
        Split split = folds.get();
        return validate(corpus, split, extraction.join(), settings.trainer(), options, progress);
    }

    /** Cross-validates other settings on the same folds. The features are reused if the recipe is the same. */
    LinearTraining with(Candidate other, Progress progress) {
        ExtractedRows own =
                rows.recipe().equals(other.recipe()) ? rows : new ExtractedRows(corpus.counted(), other.recipe());
        return validate(corpus, split, own, other.trainer(), options, progress);
    }

    private static LinearTraining validate(
            Corpus corpus,
            Split split,
            ExtractedRows rows,
            TrainerSpec trainer,
            TrainingOptions options,
            Progress progress) {
        // Fold models are compacted like the final one, so that the calibration and scores hold for it.
        boolean compacts = options.maxFeatures() > 0;
        Optional<SvmFolds> svm = LinearTrainer.asSvm(trainer)
                .filter(_ -> split.folds() > 1)
                .map(spec -> SvmFolds.fit(
                        rows, split, spec, options.seed(), compacts || progress.readsFoldModels(), percent -> {
                            Interrupts.check();
                            progress.advance("fitting", percent, ALL);
                        }));
        if (svm.isPresent() && !compacts) {
            return new LinearTraining(
                    corpus, split, rows, trainer, options, svm.get().folds(), svm);
        }
        List<String> labels = corpus.labels();
        List<Fold> folds = new ArrayList<>();
        CrossValidator.DEFAULT.run(
                split.folds(),
                fold -> {
                    List<Example> train = split.train(fold);
                    if (!CrossValidator.canTrain(train)) {
                        return Fold.constant(train, labels, split.test(fold));
                    }
                    Model model = svm.flatMap(all -> all.folds().get(fold).model())
                            .orElseGet(() -> rows.fit(train, trainer, options.seed()));
                    return Fold.of(compact(model, options), labels, split.test(fold));
                },
                fold -> progress.step("fold " + (fold + 1) + " of " + split.folds(), fold, split.folds()),
                fold -> folds.add(progress.readsFoldModels() ? fold : new Fold(Optional.empty(), fold.predictions())));
        return new LinearTraining(corpus, split, rows, trainer, options, folds, svm);
    }

    /**
     * Completes the model of all rows, and scores it by the folds.
     *
     * @param tried the settings that were cross-validated, with their scores
     */
    public ScoredModel train(LabelOptions labels, List<String> tried) {
        // This is independent of the scores, so it runs in parallel with them.
        ForkJoinTask<ModelImpl> onAll = ForkJoinTask.adapt(() -> {
                    Model model = svm.map(SvmFolds::model).orElseGet(() -> rows.fit(trainer, options.seed()));
                    return WordRanking.addTo(compact(model, options), corpus.counted());
                })
                .fork();
        CalibrationChoice chosen = calibrate();
        ThresholdChoice thresholds = ThresholdChoice.of(chosen.folds(), corpus.labels(), labels);
        Evaluation evaluation = Evaluation.of(corpus.labels(), corpus, thresholds.predictions());

        SortedMap<String, String> manifest =
                TrainingManifest.of(corpus, split, evaluation, rows.recipe(), trainer, options.seed());
        manifest.put("calibration", chosen.text());
        manifest.putAll(TrainingManifest.ofChoice(tried));
        if (options.maxFeatures() > 0) {
            manifest.put("compact", Integer.toString(options.maxFeatures()));
        }
        Model model =
                SelfChecks.record(ModelLabels.of(onAll.join()).withCalibration(chosen.calibration()), Fitter.GOLDEN);
        manifest.putAll(svm.map(SvmFolds::manifest).orElseGet(() -> rows.provenance(trainer)));
        model = withDropRule(thresholds.applyTo(model.withManifest(manifest)), thresholds, labels);
        ScoredModel scored = new ScoredModel(split, evaluation, model, warnings(tried.size()));
        return knowsStories() || !labels.dropLabels().isEmpty() ? scored : scored.requiringDropLabel();
    }

    /** Sets which labels cleaning removes, and from which probability. */
    private static Model withDropRule(Model model, ThresholdChoice thresholds, LabelOptions labels) {
        DecisionPolicy policy = model.policy();
        int spam = model.labels().indexOf(policy.dropLabel());
        Model ruled = model;
        if (spam >= 0) {
            double drop =
                    thresholds.thresholds().dropThreshold(spam, model.labels().size());
            ruled = model.withPolicy(new DecisionPolicy(policy.dropLabel(), Math.min(policy.review(), drop), drop));
        }
        return labels.dropLabels().isEmpty() ? ruled : ruled.withDropLabels(labels.dropLabels());
    }

    /**
     * Tests whether the model has learned what the story of an article looks like. Rows that share an id may be comments or
     * reviews, so either the labels must say so, or the user must have asked for the layout.
     */
    private boolean knowsStories() {
        boolean isMeantForArticles = corpus.labels().stream().anyMatch(CleaningLabels::namesStory)
                || (!options.recipes().isEmpty() && rows.recipe().readsLayout());
        return isMeantForArticles
                && !corpus.standalone()
                && corpus.articles().stream()
                        .anyMatch(article -> article.paragraphs().size() > 1);
    }

    /** Returns calibrated out-of-fold predictions, fold by fold. */
    public List<Prediction> predictions(LabelOptions labels) {
        return ThresholdChoice.of(calibrate().folds(), corpus.labels(), labels).predictions();
    }

    /** Returns the predictions of the folds without further calibration or thresholds, fold by fold. */
    List<Prediction> uncalibrated() {
        return fitted.stream().flatMap(fold -> fold.predictions().stream()).toList();
    }

    private static Model compact(Model model, TrainingOptions options) {
        return options.maxFeatures() > 0 ? FeatureWeights.of(model).compact(options.maxFeatures()) : model;
    }

    /** The scaling of an SVM is its calibration, unless the user asks for a further one, or compacting changes the scores. */
    private CalibrationChoice calibrate() {
        List<List<Prediction>> heldOut = fitted.stream().map(Fold::predictions).toList();
        if (svm.isPresent() && options.calibration() == CalibrationMethod.AUTO && options.maxFeatures() == 0) {
            String reason = "the weights include a scaling on held-out folds, "
                    + svm.get().scaling();
            return new CalibrationChoice(CalibrationMethod.NONE, Calibration.NONE, heldOut, reason);
        }
        return CalibrationChoice.of(
                heldOut,
                corpus.labels(),
                options.calibration(),
                constantFolds().findAny().isPresent());
    }

    private IntStream constantFolds() {
        return IntStream.range(0, split.folds()).filter(fold -> !CrossValidator.canTrain(split.train(fold)));
    }

    private List<Problem> warnings(int tried) {
        List<Problem> warnings = new ArrayList<>();
        if (tried > 1) {
            warnings.add(Problem.of("the settings were chosen among " + tried
                    + " on these folds, so the scores are optimistically biased."));
        }
        if (split.folds() < 2) {
            warnings.add(
                    Problem.of(
                            "all " + corpus.articles().size()
                                    + " articles form one group, so nothing could be held out; the scores are those of a constant prediction."));
        } else {
            constantFolds()
                    .forEach(fold -> warnings.add(Problem.of("fold " + (fold + 1)
                            + " holds out all rows of a label, so its scores are those of a constant prediction.")));
        }
        warnings.addAll(ScoredModel.dataWarnings(corpus));
        return warnings;
    }
}
