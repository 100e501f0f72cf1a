package org.parasift.train;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.eval.CrossValidator;
import org.parasift.train.internal.eval.CrossValidator.Fold;
import org.parasift.train.internal.fit.ExtractedRows;
import org.parasift.train.internal.fit.Fitter;
import org.parasift.train.internal.tuning.LabelOptions;

/** Cross-validates, calibrates and fits a model on the counted rows. A positive {@code maxFeatures} compacts it. */
record LinearTraining(
        Corpus corpus,
        Split split,
        ExtractedRows rows,
        TrainerSpec trainer,
        long seed,
        int maxFeatures,
        CalibrationMethod calibration) {
    /**
     * Trains the model.
     *
     * @param tried the settings that were compared, if any, with their scores
     * @param begins receives the index of a fold when work on it begins, and the number of folds for the final fit
     * @param done receives each fold, in order
     */
    TrainedModel train(LabelOptions options, List<String> tried, IntConsumer begins, Consumer<Fold> done) {
        // The final fit is independent of the folds, so it uses the core that the last fold leaves idle.
        ForkJoinTask<Model> onAll = ForkJoinTask.adapt(() -> {
            Model model = rows.fit(trainer, seed);
            return model.withNames(rows.names(model));
        });
        int last = split.folds() - 1;
        IntConsumer forking = fold -> {
            begins.accept(fold);
            if (fold == last) {
                onAll.fork();
            }
        };
        List<List<Prediction>> heldOut = heldOut(forking, done);
        if (last % CrossValidator.DEFAULT.threads() != 0) {
            onAll.fork();
        }
        CalibrationChoice chosen = calibrate(heldOut);
        ThresholdChoice thresholds = ThresholdChoice.of(chosen.folds(), corpus.labels(), options);
        Evaluation evaluation = Evaluation.of(corpus.labels(), corpus, thresholds.predictions());
        begins.accept(split.folds());
        SortedMap<String, String> manifest =
                TrainingManifest.of(corpus, split, evaluation, rows.recipe(), trainer, seed);
        manifest.put("calibration", chosen.text());
        manifest.putAll(TrainingManifest.ofChoice(tried));
        if (maxFeatures > 0) {
            manifest.put("compact", Integer.toString(maxFeatures));
        }
        Model model = compact(onAll.join().with(chosen.calibration())).withGolden(Fitter.GOLDEN);
        manifest.putAll(rows.provenance(trainer));
        model = thresholds.applyTo(model.withManifest(manifest));
        DecisionPolicy policy = model.policy();
        int spam = model.labels().indexOf(policy.dropLabel());
        if (spam >= 0) {
            model = model.with(new DecisionPolicy(
                    policy.dropLabel(), policy.review(), thresholds.thresholds().dropThreshold(spam)));
        }
        if (!options.dropLabels().isEmpty()) {
            model = model.withDropLabels(options.dropLabels());
        }
        return new TrainedModel(split, evaluation, thresholds.predictions(), model, warnings(tried.size()));
    }

    /** Returns calibrated out-of-fold predictions, fold by fold. */
    List<Prediction> crossValidate(LabelOptions options) {
        CalibrationChoice calibrated = calibrate(heldOut(fold -> {}, fold -> {}));
        return ThresholdChoice.of(calibrated.folds(), corpus.labels(), options).predictions();
    }

    /** Returns the uncalibrated predictions for each fold. */
    List<List<Prediction>> heldOut(IntConsumer begins, Consumer<Fold> done) {
        List<List<Prediction>> predictions = new ArrayList<>();
        CrossValidator.DEFAULT.run(
                split.folds(), this::fold, begins, done.andThen(fold -> predictions.add(fold.predictions())));
        return predictions;
    }

    /** Fold models are compacted like the final one, so that the calibration and scores hold for it. */
    private Fold fold(int fold) {
        List<Example> train = split.train(fold);
        return CrossValidator.canTrain(train)
                ? Fold.of(compact(rows.fit(train, trainer, seed)), corpus.labels(), split.test(fold))
                : Fold.constant(train, corpus.labels(), split.test(fold));
    }

    private Model compact(Model model) {
        return maxFeatures > 0 ? model.compact(maxFeatures) : model;
    }

    private CalibrationChoice calibrate(List<List<Prediction>> heldOut) {
        return CalibrationChoice.of(
                heldOut, corpus.labels(), calibration, constantFolds().findAny().isPresent());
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
        warnings.addAll(TrainedModel.dataWarnings(corpus));
        return warnings;
    }
}
