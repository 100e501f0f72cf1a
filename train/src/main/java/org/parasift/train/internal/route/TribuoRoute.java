package org.parasift.train.internal.route;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.fit.TrainerConfig;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.calibration.DetachedThresholds;
import org.parasift.train.internal.calibration.ThresholdChoice;
import org.parasift.train.internal.eval.CrossValidator;
import org.parasift.train.internal.eval.CrossValidator.Fold;
import org.parasift.train.internal.fit.TribuoFit;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.result.TrainingManifest;
import org.parasift.train.internal.tribuo.RowDataSource;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.GuessingCheck;

/** Cross-validates any Tribuo classification trainer, and trains it on all rows. The model is neither calibrated nor compacted. */
record TribuoRoute(Corpus corpus, TrainingOptions options) implements Route<Outcome> {
    private static final String REASON = "Tribuo alone, because the model is saved in Tribuo's format";

    TribuoRoute {
        if (options.trainers().size() > 1
                || options.recipes().size() > 1
                || options.encoder().isPresent()
                || !options.labels().dropLabels().isEmpty()) {
            throw new IllegalStateException("a model in Tribuo's format allows only one trainer and one recipe,"
                    + " and neither an encoder nor labels to drop");
        }
    }

    @Override
    public Outcome.Tribuo train(Progress progress) {
        TrainerSpec.Tribuo trainer = (TrainerSpec.Tribuo) options.trainers().getFirst();
        TrainerConfig config = trainer.config();
        List<Problem> warnings = new ArrayList<>();
        Recipe recipe = recipe(warnings);
        Split split = options.split(corpus);
        List<String> labels = corpus.labels();
        // One fold at a time: Tribuo's data sets are large, and its trainers are not all thread-safe.
        List<List<Prediction>> folds = new CrossValidator(1).map(split.folds(), fold -> {
            progress.step("fold " + (fold + 1) + " of " + split.folds(), fold, split.folds() + 1);
            List<Example> train = split.train(fold);
            if (!CrossValidator.canTrain(train)) {
                warnings.add(Problem.of(
                        "fold " + (fold + 1) + " leaves fewer than two labels to train on, so it is scored with a"
                                + " constant prediction."));
                return Fold.constant(train, labels, split.test(fold)).predictions();
            }
            return new TribuoFit(config, corpus, train, recipe).predict(labels, split.test(fold));
        });
        ThresholdChoice thresholds =
                ThresholdChoice.of(folds, labels, options.labels().suitedTo(corpus));
        Evaluation evaluation = Evaluation.of(labels, corpus, thresholds.predictions());
        DetachedThresholds detached = new DetachedThresholds(thresholds, labels);
        detached.warning(folds).map(Problem::of).ifPresent(warnings::add);
        GuessingCheck.warning(evaluation.scores()).ifPresent(warnings::add);
        progress.step("training on all rows", split.folds(), split.folds() + 1);
        TribuoFit model = new TribuoFit(config, corpus, corpus.counted(), recipe);
        if (model.isPruned()) {
            warnings.add(Problem.of("trained on at most the " + TribuoFit.MAX_CART_FEATURES
                    + " most frequent features, because" + " Tribuo's CART trainer is very slow with more."));
        }
        if (!model.hasProbabilities()) {
            warnings.add(Problem.of(
                    "the model outputs margins or votes, not probabilities; metrics that need probabilities use"
                            + " their softmax."));
        }
        SortedMap<String, String> manifest =
                TrainingManifest.of(corpus, split, evaluation, recipe, trainer, options.seed());
        manifest.put("calibration", "none");
        manifest.putAll(detached.manifest());
        manifest.putAll(model.provenance());
        return new Outcome.Tribuo(Phrase.of(REASON), corpus, split, trainer, model, evaluation, manifest, warnings);
    }

    /** Only one recipe can be tried, so the layout is used only if the labels say that the rows are paragraphs. */
    private Recipe defaultRecipe() {
        return RowDataSource.defaultRecipe(
                !corpus.standalone() && corpus.labels().stream().anyMatch(CleaningLabels::namesStory));
    }

    private Recipe recipe(List<Problem> warnings) {
        Recipe given = options.recipes().isEmpty()
                ? defaultRecipe()
                : options.recipes().getFirst().recipe();
        Recipe recipe =
                options.vectors().map(table -> given.withVectors(table, true)).orElse(given);
        Weighting weighting = recipe.weighting();
        if (weighting.idf()) {
            warnings.add(
                    Problem.of("trained without the recipe's IDF weights, which a Tribuo model file does not store."));
        }
        return recipe.with(new Weighting(weighting.tf(), false, weighting.l2()));
    }
}
