package org.parasift.train;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.parasift.features.internal.recipe.FeatureRecipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.fit.TrainerConfig;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.eval.CrossValidator;
import org.parasift.train.internal.eval.CrossValidator.Fold;
import org.parasift.train.internal.fit.TribuoFit;
import org.parasift.train.internal.run.Outcome;
import org.parasift.train.internal.tuning.GuessingCheck;
import org.parasift.train.tribuo.CorpusDataSource;

/**
 * Cross-validates any Tribuo classification trainer on the folds that {@link TrainRun} uses, and trains it on all rows.
 */
public final class TribuoRun {
    private TribuoRun() {}

    /** The folds, the scores on them, their limitations, and the files written: the model, manifest and metrics. */
    public record Result(Split split, Evaluation evaluation, List<String> warnings, List<Path> files) {
        public Result {
            warnings = List.copyOf(warnings);
            files = List.copyOf(files);
        }
    }

    /**
     * Trains and scores the model of a {@link TrainerSpec.Configured} trainer. It is neither calibrated nor compacted.
     *
     * @throws InputException if the data cannot be cross-validated or the trainer fails
     */
    static Outcome.Tribuo outcome(Corpus data, TrainRun.Settings settings, TrainRun.Progress progress) {
        if (!(settings.trainer() instanceof TrainerSpec.Configured configured)) {
            throw new IllegalArgumentException("trainer " + settings.trainer() + " (expected a Tribuo configuration)");
        }
        TrainerConfig config = configured.config();
        Corpus corpus = data.trainable();
        List<String> warnings = new ArrayList<>();
        FeatureRecipe recipe = recipe(corpus, settings, warnings);
        Split split = settings.split(corpus);
        List<String> labels = corpus.labels();
        // One fold at a time: Tribuo's data sets are large, and its trainers are not all thread-safe.
        List<Prediction> predictions = new CrossValidator(1).predictions(split.folds(), fold -> {
            progress.step("fold " + (fold + 1) + " of " + split.folds(), fold, split.folds() + 1);
            List<Example> train = split.train(fold);
            if (!CrossValidator.canTrain(train)) {
                warnings.add("fold " + (fold + 1) + " leaves fewer than two labels to train on, so it is scored with a"
                        + " constant prediction.");
                return Fold.constant(train, labels, split.test(fold));
            }
            return new Fold(
                    Optional.empty(), new TribuoFit(config, corpus, train, recipe).predict(labels, split.test(fold)));
        });
        Evaluation evaluation = Evaluation.of(labels, corpus, predictions);
        GuessingCheck.warning(evaluation.scores()).ifPresent(warnings::add);
        progress.step("training on all rows", split.folds(), split.folds() + 1);
        TribuoFit model = new TribuoFit(config, corpus, corpus.counted(), recipe);
        if (model.isPruned()) {
            warnings.add("trained on at most the " + TribuoFit.MAX_CART_FEATURES + " most frequent features, because"
                    + " Tribuo's CART trainer is very slow with more.");
        }
        if (!model.hasProbabilities()) {
            warnings.add("the model outputs margins or votes, not probabilities; metrics that need probabilities use"
                    + " their softmax.");
        }
        SortedMap<String, String> manifest =
                TrainingManifest.of(corpus, split, evaluation, recipe, configured, settings.seed());
        manifest.put("calibration", "none");
        manifest.putAll(model.provenance());
        return new Outcome.Tribuo(model, split, evaluation, warnings, manifest);
    }

    private static FeatureRecipe recipe(Corpus corpus, TrainRun.Settings settings, List<String> warnings) {
        FeatureRecipe recipe = settings.recipe().orElseGet(() -> CorpusDataSource.defaultRecipe(corpus));
        Weighting weighting = recipe.weighting();
        if (weighting.idf()) {
            warnings.add("trained without the recipe's IDF weights, which a Tribuo model file does not store.");
        }
        return recipe.with(new Weighting(weighting.tf(), false, weighting.l2()));
    }
}
