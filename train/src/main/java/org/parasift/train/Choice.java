package org.parasift.train;

import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.recipe.FeatureRecipe;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.fit.ExtractedRows;

/**
 * Selects among settings by cross-validation on the training data. All candidates are scored on the same folds and
 * listed in {@code tried} in the order given. The most accurate wins, or the first in a tie.
 */
public record Choice(List<Tried> tried, Candidate best) {
    private static final double CLEAR_LEAD = 1.5;

    public Choice {
        tried = List.copyOf(tried);
    }

    /** Settings to try. An empty recipe means the default for the data; {@code name} is its name as the user gave it. */
    public record Candidate(TrainerSpec trainer, Optional<FeatureRecipe> recipe, String name) {}

    /** A candidate's accuracy and macro F1 on held-out folds. */
    public record Tried(Candidate candidate, double accuracy, double macroF1) {}

    /** Cross-validates one or more candidates, each of which replaces the trainer and recipe of {@code settings}. */
    public static Choice of(
            Corpus data, TrainRun.Settings settings, List<Candidate> candidates, TrainRun.Progress progress) {
        return of(data, settings, candidates, progress, 0);
    }

    /** Like {@link #of}, but keeps the first candidate unless another leads by {@value #CLEAR_LEAD} standard errors. */
    public static Choice preferringFirst(
            Corpus data, TrainRun.Settings settings, List<Candidate> candidates, TrainRun.Progress progress) {
        return of(data, settings, candidates, progress, CLEAR_LEAD);
    }

    private static Choice of(
            Corpus data,
            TrainRun.Settings settings,
            List<Candidate> candidates,
            TrainRun.Progress progress,
            double lead) {
        Corpus corpus = data.trainable();
        Split split = settings.split(corpus);
        List<Tried> tried = new ArrayList<>();
        @Nullable ExtractedRows rows = null;
        List<Prediction> first = List.of();
        int best = 0;
        for (Candidate candidate : candidates) {
            progress.step("trying " + (tried.size() + 1) + " of " + candidates.size(), tried.size(), candidates.size());
            TrainRun.Settings own = settings.with(candidate);
            if (rows == null || !rows.recipe().equals(own.recipeFor(corpus))) {
                rows = new ExtractedRows(corpus.counted(), own.recipeFor(corpus));
            }
            List<Prediction> predictions = own
                    .training(corpus, split, rows)
                    .heldOut(fold -> {}, fold -> progress.fold(fold.model(), fold.predictions()))
                    .stream()
                    .flatMap(List::stream)
                    .toList();
            first = tried.isEmpty() ? predictions : first;
            Scores scores = Scores.of(corpus.labels(), predictions, settings.seed(), Intervals.NONE);
            tried.add(new Tried(candidate, scores.accuracy(), scores.macroF1()));
            if (scores.accuracy() > tried.get(best).accuracy() && leads(predictions, first, lead)) {
                best = tried.size() - 1;
            }
        }
        return new Choice(tried, candidates.get(best));
    }

    /** Applies McNemar's statistic to the rows that exactly one candidate classifies correctly. */
    private static boolean leads(List<Prediction> one, List<Prediction> other, double standardErrors) {
        int wins = 0;
        int losses = 0;
        for (int i = 0; i < one.size(); i++) {
            wins += other.get(i).isWrong() && !one.get(i).isWrong() ? 1 : 0;
            losses += one.get(i).isWrong() && !other.get(i).isWrong() ? 1 : 0;
        }
        return wins - losses > standardErrors * Math.sqrt(wins + losses);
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
