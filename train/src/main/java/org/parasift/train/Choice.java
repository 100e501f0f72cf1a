package org.parasift.train;

import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.features.FeatureRecipe;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.fit.ExtractedRows;
import org.parasift.train.fit.TrainerSpec;

/**
 * Selects among several settings by cross-validation on the training data. All candidates are scored on the same folds. The most
 * accurate wins, or the first in a tie.
 *
 * @param tried all candidates with their scores, in the order given
 * @param best the winner
 */
public record Choice(List<Tried> tried, Candidate best) {
    public Choice {
        tried = List.copyOf(tried);
    }

    /**
     * Settings to try.
     *
     * @param recipe the features; if empty, the default for the data
     * @param name the recipe's name as the user gave it
     */
    public record Candidate(TrainerSpec trainer, Optional<FeatureRecipe> recipe, String name) {}

    /** A candidate's accuracy and macro F1 on held-out folds. */
    public record Tried(Candidate candidate, double accuracy, double macroF1) {}

    /**
     * Cross-validates all candidates.
     *
     * @param data the labelled data
     * @param settings the settings, whose trainer and recipe are replaced
     * @param candidates at least one candidate
     */
    public static Choice of(
            Corpus data, TrainRun.Settings settings, List<Candidate> candidates, TrainRun.Progress progress) {
        Corpus corpus = data.trainable();
        Split split = settings.split(corpus);
        List<Tried> tried = new ArrayList<>();
        @Nullable ExtractedRows rows = null;
        for (Candidate candidate : candidates) {
            progress.step("trying " + (tried.size() + 1) + " of " + candidates.size(), tried.size(), candidates.size());
            FeatureRecipe recipe = settings.with(candidate).recipeFor(corpus);
            if (rows == null || !rows.recipe().equals(recipe)) {
                rows = new ExtractedRows(corpus.counted(), recipe);
            }
            List<Prediction> predictions = settings
                    .with(candidate)
                    .training(corpus, split, rows)
                    .heldOut(fold -> {}, fold -> progress.fold(fold.model(), fold.predictions()))
                    .stream()
                    .flatMap(List::stream)
                    .toList();
            Scores scores = Scores.of(corpus.labels(), predictions, settings.seed(), Intervals.NONE);
            tried.add(new Tried(candidate, scores.accuracy(), scores.macroF1()));
        }
        Tried best = tried.stream()
                .max(Comparator.comparingDouble(Tried::accuracy)) // a tie goes to the first
                .orElseThrow();
        return new Choice(tried, best.candidate());
    }

    void writeTo(ArrayNode json) {
        for (Tried one : tried) {
            json.addObject()
                    .put("trainer", one.candidate().trainer().toString())
                    .put("recipe", one.candidate().name())
                    .put("accuracy", one.accuracy())
                    .put("macroF1", one.macroF1())
                    .put("chosen", one.candidate().equals(best));
        }
    }

    /** Describes each candidate in one line that starts with its scores. */
    public List<String> lines() {
        return tried.stream()
                .map(one -> String.format(
                        Locale.ROOT,
                        "%.4f %.4f %s, recipe %s",
                        one.accuracy(),
                        one.macroF1(),
                        one.candidate().trainer(),
                        one.candidate().name()))
                .toList();
    }
}
