package org.parasift.train;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.parasift.classify.Model;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.Weighting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.CrossValidator.Fold;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.fit.ExtractedRows;
import org.parasift.train.fit.Fitter;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.run.Outcome;
import org.parasift.train.internal.run.TrainingOutput;
import org.parasift.train.internal.tuning.LabelOptions;

/**
 * Trains a linear model from scratch: reads labelled data, cross-validates, fits on all rows, and writes the model with its
 * manifest and metrics. Prints nothing. The same settings and data give the same bytes on any machine.
 *
 * <p>Prefer {@link Training}, which selects the method and its settings. The defaults of this class suit only large data.
 */
public final class TrainRun {
    /** The manifest key for the number of single texts with several lines; absent if that is less than a tenth of them. */
    public static final String SEVERAL_LINES = TrainingManifest.SEVERAL_LINES;

    private TrainRun() {}

    /**
     * Describes the data, the training method and the output.
     *
     * @param data a labelled file, or a folder of articles with labels.csv
     * @param lenient whether malformed UTF-8 is replaced and counted
     * @param recipe the features; if empty, the default for articles or single texts
     * @param bySite whether folds hold out whole sites instead of articles
     * @param mostFeatures if above 0, only this many highest-weighted features are kept, with 8-bit weights
     * @param output the model file; {@code NAME.manifest.json} and {@code NAME.metrics.json} are written next to it
     */
    public record Settings(
            Path data,
            CsvColumns columns,
            boolean lenient,
            Optional<FeatureRecipe> recipe,
            TrainerSpec trainer,
            long seed,
            boolean bySite,
            int mostFeatures,
            CalibrationMethod calibration,
            Path output) {
        /** Creates settings with folds by article, all features and automatic calibration. */
        public Settings(
                Path data,
                CsvColumns columns,
                boolean lenient,
                Optional<FeatureRecipe> recipe,
                TrainerSpec trainer,
                long seed,
                Path output) {
            this(data, columns, lenient, recipe, trainer, seed, false, 0, CalibrationMethod.AUTO, output);
        }

        /** Creates the default settings for a labelled file or a folder of articles, and an output model file. */
        public static Settings of(Path data, Path output) {
            return new Settings(data, CsvColumns.USUAL, false, Optional.empty(), TrainerSpec.USUAL, 1, output);
        }

        /** Returns a copy with a candidate's trainer and recipe. */
        public Settings with(Choice.Candidate best) {
            return new Settings(
                    data,
                    columns,
                    lenient,
                    best.recipe(),
                    best.trainer(),
                    seed,
                    bySite,
                    mostFeatures,
                    calibration,
                    output);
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

    /** Reads the data and trains a model. Throws {@link InputException} if the data is invalid. */
    public static Result run(Settings settings) throws IOException {
        return run(settings, (what, done, of) -> {});
    }

    /** Like {@link #run(Settings)}, but reports the steps and folds to {@code progress}. */
    public static Result run(Settings settings, Progress progress) throws IOException {
        progress.step("reading", 0, 1);
        TrainingOutput.check(settings.output());
        return run(CorpusReader.read(settings.data(), settings.columns(), settings.lenient()), settings, progress);
    }

    /** Trains a model on data that has already been read, ignoring the settings' data path. */
    public static Result run(Corpus data, Settings settings, Progress progress) throws IOException {
        return run(data, settings, Optional.empty(), progress);
    }

    /**
     * Trains a model with settings that were selected on the same data, and records the compared candidates, if any, in
     * the manifest. Uses {@code data} instead of the settings' data path.
     */
    public static Result run(Corpus data, Settings settings, Optional<Choice> choice, Progress progress)
            throws IOException {
        return run(data, settings, choice, LabelOptions.MOST_PROBABLE, progress);
    }

    /**
     * Does the same with label thresholds or other labels to drop. Internal to Parasift.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag") // Javadoc supports the tag on methods
    public static Result run(
            Corpus data, Settings settings, Optional<Choice> choice, LabelOptions options, Progress progress)
            throws IOException {
        TrainingOutput.check(settings.output());
        Corpus corpus = data.trainable();
        TrainedModel trained = train(corpus, settings, choice, options, progress);
        Result result = save(outcome(corpus, settings, choice, trained), settings.output());
        int steps = trained.split().folds() + 3;
        progress.step("done", steps, steps);
        return result;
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
    public static Optional<Scores> onUnseenSites(Corpus corpus, Settings settings) {
        return onUnseenSites(corpus, settings, LabelOptions.MOST_PROBABLE);
    }

    /**
     * Does the same with label thresholds. Internal to Parasift.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag") // Javadoc supports the tag on methods
    public static Optional<Scores> onUnseenSites(Corpus corpus, Settings settings, LabelOptions options) {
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

    static Result save(Outcome.SingleLabel outcome, Path file) throws IOException {
        TrainingOutput files = outcome.save(file, TrainingOutput.readersOf(outcome.corpus()));
        return new Result(
                outcome.corpus(),
                outcome.split(),
                outcome.evaluation(),
                outcome.predictions(),
                outcome.model(),
                outcome.warnings(),
                files.model(),
                files.manifest(),
                files.metrics());
    }
}
