package org.parasift.train;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.parasift.classify.Model;
import org.parasift.features.internal.recipe.FeatureRecipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.eval.CrossValidator.Fold;
import org.parasift.train.internal.fit.ExtractedRows;
import org.parasift.train.internal.fit.Fitter;
import org.parasift.train.internal.run.Outcome;
import org.parasift.train.internal.tuning.LabelOptions;

/**
 * Trains a linear model from scratch for {@link Training}: cross-validates, and fits on all rows. The same settings and data
 * give the same model on any machine.
 */
public final class TrainRun {
    /** The manifest key for the number of single texts with several lines; absent if that is less than a tenth of them. */
    public static final String SEVERAL_LINES = TrainingManifest.SEVERAL_LINES;

    private TrainRun() {}

    /**
     * Describes the training method.
     *
     * @param columns the columns that the data was read from
     * @param recipe the features; if empty, the default for articles or single texts
     * @param bySite whether folds hold out whole sites instead of articles
     * @param mostFeatures if above 0, only this many highest-weighted features are kept, with 8-bit weights
     */
    public record Settings(
            CsvColumns columns,
            Optional<FeatureRecipe> recipe,
            TrainerSpec trainer,
            long seed,
            boolean bySite,
            int mostFeatures,
            CalibrationMethod calibration) {
        /** Returns a copy with a candidate's trainer and recipe. */
        public Settings with(Choice.Candidate best) {
            return new Settings(columns, best.recipe(), best.trainer(), seed, bySite, mostFeatures, calibration);
        }

        /** Returns the cross-validation folds. */
        Split split(Corpus corpus) {
            if (bySite && corpus.examples().stream().allMatch(row -> row.site().isEmpty())) {
                throw corpus.invalid("no article has a site", "a site column, which --held-out site requires");
            }
            return bySite ? Split.bySite(corpus, seed) : Split.of(corpus, seed);
        }

        /** Returns the recipe, or the default for the data. */
        FeatureRecipe recipeFor(Corpus corpus) {
            return recipe.orElseGet(() -> usualRecipe(corpus.plain()));
        }

        /** Returns a function that fits a model to some rows of the corpus. */
        Function<List<Example>, Model> learner(Corpus corpus) {
            return rows -> Fitter.fit(rows, recipeFor(corpus), trainer, seed);
        }

        LinearTraining training(Corpus corpus, Split split, ExtractedRows rows) {
            return new LinearTraining(corpus, split, rows, trainer, seed, mostFeatures, calibration);
        }
    }

    /** Receives progress and the results of each fold. */
    @FunctionalInterface
    public interface Progress {
        /** Reports that the step described by {@code what} begins, after {@code done} steps out of {@code of}. */
        void step(String what, int done, int of);

        /**
         * Reports a fold's predictions and the model fitted on the other folds, which is empty if they have only one
         * label.
         */
        default void fold(Optional<Model> model, List<Prediction> predictions) {}
    }

    /**
     * The outcome of a run: the training data and its folds, the scores and the out-of-fold predictions behind them,
     * the model fitted on all rows, caveats about the scores, and the files written.
     */
    public record Result(
            Corpus corpus,
            Split split,
            Evaluation evaluation,
            List<Prediction> predictions,
            Model model,
            List<String> warnings,
            Path modelFile,
            Path manifestFile,
            Path metricsFile) {
        public Result {
            predictions = List.copyOf(predictions);
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * Returns the default recipe for single texts ({@code plain}) or for paragraphs of articles. Single texts use
     * tf-idf, which raises held-out accuracy on AG News from 0.88 to 0.91.
     */
    public static FeatureRecipe usualRecipe(boolean plain) {
        return plain ? FeatureRecipe.texts().with(Weighting.TFIDF) : FeatureRecipe.articles();
    }

    /** Trains a model, and reports every step but the last. */
    static TrainedModel train(
            Corpus corpus, Settings settings, Optional<Choice> choice, LabelOptions options, Progress progress) {
        List<String> tried = choice.map(Choice::lines).orElse(List.of());
        TrainedModel trained = train(
                corpus, settings, options, tried, progress, fold -> progress.fold(fold.model(), fold.predictions()));
        int steps = trained.split().folds() + 3;
        progress.step("writing", steps - 1, steps);
        return trained;
    }

    static TrainedModel train(
            Corpus corpus,
            Settings settings,
            LabelOptions options,
            List<String> tried,
            Progress progress,
            Consumer<Fold> done) {
        FeatureRecipe recipe = settings.recipeFor(corpus);
        recipe.compile(); // reports an invalid recipe on this thread
        // Extraction and splitting run in parallel, because neither keeps two cores busy.
        ForkJoinTask<ExtractedRows> extraction = ForkJoinTask.adapt(() -> new ExtractedRows(corpus.counted(), recipe))
                .fork();
        Split split = settings.split(corpus);
        int folds = split.folds();
        IntConsumer begins = fold -> progress.step(
                fold < folds ? "fold " + (fold + 1) + " of " + folds : "fitting on all rows", fold + 1, folds + 3);
        TrainedModel trained =
                settings.training(corpus, split, extraction.join()).train(options, tried, begins, done);
        boolean hasSeenArticle = !corpus.plain()
                && corpus.articles().stream()
                        .anyMatch(article -> article.paragraphs().size() > 1);
        return hasSeenArticle || !options.dropLabels().isEmpty() ? trained : trained.requiringDropLabel();
    }

    /**
     * Cross-validates by site, to estimate performance on sites that are not in the training data. The result is empty
     * unless the data has articles from several sites and the settings hold out articles.
     */
    static Optional<Scores> onUnseenSites(Corpus corpus, Settings settings, LabelOptions options) {
        return siteSplit(corpus, settings)
                .map(split -> Scores.of(
                        corpus.labels(),
                        crossValidate(corpus, settings, split, options),
                        settings.seed(),
                        Intervals.NONE));
    }

    static Optional<Split> siteSplit(Corpus corpus, Settings settings) {
        if (settings.bySite()
                || corpus.plain()
                || corpus.counted().stream().allMatch(row -> row.site().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(Split.bySite(corpus, settings.seed())).filter(split -> split.folds() > 1);
    }

    /** Returns calibrated out-of-fold predictions, fold by fold. */
    static List<Prediction> crossValidate(Corpus corpus, Settings settings, Split split, LabelOptions options) {
        return settings.training(corpus, split, new ExtractedRows(corpus.counted(), settings.recipeFor(corpus)))
                .crossValidate(options);
    }

    static Outcome.SingleLabel outcome(
            Corpus corpus, Settings settings, Optional<Choice> choice, TrainedModel trained) {
        ObjectNode metrics = trained.metrics();
        choice.ifPresent(made -> made.writeTo(metrics.putArray("choice")));
        return trained.outcome(corpus, settings.columns(), metrics, settings.learner(corpus));
    }
}
