package org.parasift.train;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.Weighting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.fit.TrainerConfig;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.io.AtomicFile;
import org.parasift.train.io.JsonWriter;
import org.parasift.train.tribuo.CorpusDataSource;
import org.parasift.train.tribuo.internal.TribuoFit;

/**
 * Cross-validates any Tribuo classification trainer on the folds that {@link TrainRun} uses, trains it on all rows, and saves
 * the model in Tribuo's protobuf format.
 */
public final class TribuoRun {
    private TribuoRun() {}

    /**
     * The outcome of a run.
     *
     * @param split the cross-validation folds
     * @param evaluation the scores on held-out folds
     * @param warnings limitations of the scores or the model
     * @param files the model, the manifest and the metrics
     */
    public record Result(Split split, Evaluation evaluation, List<String> warnings, List<Path> files) {
        public Result {
            warnings = List.copyOf(warnings);
            files = List.copyOf(files);
        }
    }

    /**
     * Runs the job. The model is neither calibrated nor compacted.
     *
     * @param data the labelled data
     * @param settings the settings, whose trainer must be a {@link TrainerSpec.Configured}
     * @param progress receives the steps
     * @return the scores and the files written
     * @throws InputException if the data cannot be cross-validated or the trainer fails
     * @throws IOException if writing fails
     */
    public static Result run(Corpus data, TrainRun.Settings settings, TrainRun.Progress progress) throws IOException {
        if (!(settings.trainer() instanceof TrainerSpec.Configured configured)) {
            throw new IllegalArgumentException("trainer " + settings.trainer() + " (expected a Tribuo configuration)");
        }
        TrainerConfig config = configured.config();
        Corpus corpus = data.trainable();
        List<String> warnings = new ArrayList<>();
        FeatureRecipe recipe = recipe(corpus, settings, warnings);
        Split split = settings.split(corpus);
        List<Prediction> predictions = new ArrayList<>();
        for (int fold = 0; fold < split.folds(); fold++) {
            progress.step("fold " + (fold + 1) + " of " + split.folds(), fold, split.folds() + 1);
            List<Example> train = split.train(fold);
            if (train.stream().map(Example::label).distinct().count() < 2) {
                warnings.add("fold " + (fold + 1) + " leaves fewer than two labels to train on, so it is scored with a"
                        + " constant prediction.");
                predictions.addAll(constant(corpus.labels(), train, split.test(fold)));
            } else {
                predictions.addAll(
                        new TribuoFit(config, corpus, train, recipe).predict(corpus.labels(), split.test(fold)));
            }
        }
        Evaluation evaluation = Evaluation.of(corpus.labels(), corpus, predictions);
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
        ObjectNode metrics = evaluation.toJson();
        metrics.putObject("split")
                .put("heldOut", split.name())
                .put("groups", split.groups())
                .put("folds", split.folds());
        Path output = settings.output();
        List<Path> files = List.of(output, beside(output, ".manifest.json"), beside(output, ".metrics.json"));
        AtomicFile.writeToDisk(output, model::write);
        AtomicFile.write(files.get(1), JsonWriter.indented(manifest));
        AtomicFile.write(files.get(2), JsonWriter.indented(metrics));
        return new Result(split, evaluation, warnings, files);
    }

    private static FeatureRecipe recipe(Corpus corpus, TrainRun.Settings settings, List<String> warnings) {
        FeatureRecipe recipe = settings.recipe().orElseGet(() -> CorpusDataSource.defaultRecipe(corpus));
        Weighting weighting = recipe.weighting();
        if (weighting.idf()) {
            warnings.add("trained without the recipe's IDF weights, which a Tribuo model file does not store.");
        }
        return recipe.with(new Weighting(weighting.tf(), false, weighting.l2()));
    }

    private static List<Prediction> constant(List<String> labels, List<Example> train, List<Example> test) {
        String only = train.isEmpty() ? labels.get(0) : train.get(0).label();
        List<Double> certain =
                labels.stream().map(label -> label.equals(only) ? 1.0 : 0.0).toList();
        return test.stream().map(row -> new Prediction(row, only, certain)).toList();
    }

    private static Path beside(Path model, String suffix) {
        return model.resolveSibling(model.getFileName() + suffix);
    }
}
