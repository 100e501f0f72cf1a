package org.parasift.train;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.Weighting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Sketches;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.fit.ExtractedRows;
import org.parasift.train.fit.Fitter;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.io.AtomicFile;
import org.parasift.train.io.JsonWriter;

/**
 * Trains a linear model from scratch: reads labelled data, cross-validates, fits on all rows, and writes the model with its
 * manifest and metrics. Prints nothing. The same settings and data give the same bytes on any machine.
 *
 * @see FineTuneRun
 */
public final class TrainRun {
    /** The manifest key for the number of single texts with several lines; absent if that is less than a tenth of them. */
    public static final String SEVERAL_LINES = TrainingManifest.SEVERAL_LINES;

    private static final String SUFFIX = ".psm";

    /** With fewer rows, a warning says that the scores are unreliable. */
    private static final int ENOUGH_ROWS = 1000;

    private TrainRun() {}

    /**
     * Describes the data, the training method and the output.
     *
     * @param data a labelled file, or a folder of articles with labels.csv
     * @param columns the column names
     * @param lenient whether malformed UTF-8 is replaced and counted
     * @param recipe the features; if empty, the default for articles or single texts
     * @param trainer the learning algorithm
     * @param seed the random seed
     * @param bySite whether folds hold out whole sites instead of articles
     * @param mostFeatures if above 0, only this many highest-weighted features are kept, with 8-bit weights
     * @param calibration the calibration method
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
        /**
         * Creates settings with folds by article, all features and automatic calibration.
         *
         * @param data a labelled file, or a folder of articles with labels.csv
         * @param columns the column names
         * @param lenient whether malformed UTF-8 is replaced and counted
         * @param recipe the features; if empty, the default for articles or single texts
         * @param trainer the learning algorithm
         * @param seed the random seed
         * @param output the model file
         */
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

        /**
         * Creates the default settings.
         *
         * @param data a labelled file, or a folder of articles with labels.csv
         * @param output the model file
         * @return the settings
         */
        public static Settings of(Path data, Path output) {
            return new Settings(data, CsvColumns.USUAL, false, Optional.empty(), TrainerSpec.USUAL, 1, output);
        }

        /**
         * Replaces the trainer and the recipe.
         *
         * @param best the candidate to use
         * @return a copy
         */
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
                throw new InputException(
                        corpus.file(), 0, "no article has a site", "a site column, which --held-out site requires");
            }
            return bySite ? Split.bySite(corpus, seed) : Split.of(corpus, seed);
        }

        OutOfFold outOfFold(Split split, List<String> labels, ExtractedRows rows) {
            return new OutOfFold(split, labels, rows, trainer, seed, mostFeatures);
        }
    }

    /** Receives progress and the results of each fold. */
    @FunctionalInterface
    public interface Progress {
        /**
         * Reports that a step begins.
         *
         * @param what a description of the step
         * @param done the number of finished steps
         * @param of the total number of steps
         */
        void step(String what, int done, int of);

        /**
         * Reports a scored fold.
         *
         * @param model the model fitted on the other folds; empty if they have only one label
         * @param predictions its predictions for the fold
         */
        default void fold(Optional<Model> model, List<Prediction> predictions) {}
    }

    /**
     * Holds the outcome of a run.
     *
     * @param corpus the training data
     * @param split the cross-validation folds
     * @param evaluation the scores on held-out folds
     * @param predictions the out-of-fold predictions behind the scores
     * @param model the model fitted on all rows
     * @param warnings caveats about the scores
     * @param modelFile the written model
     * @param manifestFile the written manifest
     * @param metricsFile the written metrics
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
        /** Copies the lists. */
        public Result {
            predictions = List.copyOf(predictions);
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * Returns the default recipe. Single texts use tf-idf, which raises held-out accuracy on AG News from 0.88 to 0.91.
     *
     * @param plain whether the rows are single texts instead of paragraphs of articles
     * @return the recipe
     */
    public static FeatureRecipe usualRecipe(boolean plain) {
        return plain ? FeatureRecipe.texts().with(Weighting.TFIDF) : FeatureRecipe.articles();
    }

    /**
     * Reads the data and trains a model.
     *
     * @param settings the data, method and output
     * @return the model and its scores
     * @throws InputException if the data is invalid
     * @throws IOException if reading or writing fails
     */
    public static Result run(Settings settings) throws IOException {
        return run(settings, (what, done, of) -> {});
    }

    /**
     * Reads the data and trains a model, reporting progress.
     *
     * @param settings the data, method and output
     * @param progress receives the steps and folds
     * @return the model and its scores
     * @throws InputException if the data is invalid
     * @throws IOException if reading or writing fails
     */
    public static Result run(Settings settings, Progress progress) throws IOException {
        progress.step("reading", 0, 1);
        refuseFolder(settings.output());
        return run(CorpusReader.read(settings.data(), settings.columns(), settings.lenient()), settings, progress);
    }

    static void refuseFolder(Path output) {
        if (Files.isDirectory(output)) {
            throw new InputException(output.toString(), 0, "a folder", "a file to write the model to");
        }
    }

    /**
     * Trains a model on data that has already been read.
     *
     * @param data the labelled data, used instead of the settings' path
     * @param settings the method and output
     * @param progress receives the steps and folds
     * @return the model and its scores
     * @throws IOException if writing fails
     */
    public static Result run(Corpus data, Settings settings, Progress progress) throws IOException {
        return run(data, settings, Optional.empty(), progress);
    }

    /**
     * Trains a model with settings that were selected on the same data, and records the alternatives in the manifest.
     *
     * @param data the labelled data, used instead of the settings' path
     * @param settings the method and output
     * @param choice the candidates that were compared, if any
     * @param progress receives the steps and folds
     * @return the model and its scores
     * @throws IOException if writing fails
     */
    public static Result run(Corpus data, Settings settings, Optional<Choice> choice, Progress progress)
            throws IOException {
        refuseFolder(settings.output());
        Corpus corpus = data.trainable();
        Trained trained = train(corpus, settings, choice, progress);
        int steps = trained.split().folds() + 3;
        progress.step("writing", steps - 1, steps);
        Result result = write(
                corpus, trained, settings, json -> choice.ifPresent(made -> made.writeTo(json.putArray("choice"))));
        progress.step("done", steps, steps);
        return result;
    }

    /** Holds a model and its cross-validation before anything is written. */
    record Trained(
            Split split, Evaluation evaluation, List<Prediction> predictions, Model model, List<String> warnings) {
        Trained warned(List<String> first) {
            List<String> all = Stream.concat(first.stream(), warnings.stream()).toList();
            return new Trained(split, evaluation, predictions, model, all);
        }
    }

    static Trained train(Corpus corpus, Settings settings, Optional<Choice> choice, Progress progress) {
        FeatureRecipe recipe = settings.recipe().orElseGet(() -> usualRecipe(corpus.plain()));
        recipe.compile(); // reports an invalid recipe on this thread
        // Extraction and splitting run in parallel, because neither keeps two cores busy.
        ForkJoinTask<ExtractedRows> extraction = ForkJoinTask.adapt(() -> new ExtractedRows(corpus.counted(), recipe))
                .fork();
        Split split = settings.split(corpus);
        int steps = split.folds() + 3;
        ExtractedRows rows = extraction.join();
        OutOfFold outOfFold = settings.outOfFold(split, corpus.labels(), rows);
        // The final fit is independent of the folds, so it uses the core that the last fold leaves idle.
        ForkJoinTask<Model> onAll = ForkJoinTask.adapt(() -> {
            Model model = rows.fit(settings.trainer(), settings.seed());
            return model.withNames(rows.names(model));
        });
        boolean lastIsAlone = OutOfFold.isAlone(split.folds() - 1);
        List<List<Prediction>> heldOut = outOfFold.heldOut(
                fold -> {
                    progress.step("fold " + (fold + 1) + " of " + split.folds(), fold + 1, steps);
                    if (lastIsAlone && fold == split.folds() - 1) {
                        onAll.fork();
                    }
                },
                progress::fold);
        if (!lastIsAlone) {
            onAll.fork();
        }
        CalibrationChoice calibration = calibrated(outOfFold, heldOut, settings);
        List<Prediction> predictions =
                calibration.folds().stream().flatMap(List::stream).toList();
        Evaluation evaluation = Evaluation.of(corpus.labels(), corpus, predictions);
        progress.step("fitting on all rows", split.folds() + 1, steps);
        Model fitted = onAll.join().with(calibration.calibration());
        List<String> tried = choice.map(Choice::lines).orElse(List.of());
        SortedMap<String, String> manifest =
                TrainingManifest.of(corpus, outOfFold, evaluation, calibration.text(), tried);
        Model model = outOfFold.sized(fitted).withGolden(Fitter.GOLDEN).withManifest(manifest);
        return new Trained(split, evaluation, predictions, model, warnings(corpus, outOfFold, tried.size()));
    }

    /**
     * Cross-validates by site, to estimate performance on sites that are not in the training data.
     *
     * @param corpus the labelled data
     * @param settings the trainer, recipe and seed
     * @return the scores; empty unless the data has articles from several sites and the settings hold out articles
     */
    public static Optional<Scores> onUnseenSites(Corpus corpus, Settings settings) {
        return siteSplit(corpus, settings)
                .map(split -> Scores.of(
                        corpus.labels(), crossValidate(corpus, settings, split), settings.seed(), Intervals.NONE));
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
    static List<Prediction> crossValidate(Corpus corpus, Settings settings, Split split) {
        FeatureRecipe recipe = settings.recipe().orElseGet(() -> usualRecipe(corpus.plain()));
        OutOfFold outOfFold = settings.outOfFold(split, corpus.labels(), new ExtractedRows(corpus.counted(), recipe));
        return calibrated(outOfFold, outOfFold.heldOut(fold -> {}, (model, predictions) -> {}), settings)
                .folds()
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private static CalibrationChoice calibrated(
            OutOfFold outOfFold, List<List<Prediction>> heldOut, Settings settings) {
        boolean constant = IntStream.range(0, outOfFold.split().folds()).anyMatch(outOfFold::hasOneLabel);
        return CalibrationChoice.of(heldOut, outOfFold.labels(), settings.calibration(), constant);
    }

    /** Writes the model, its manifest and its metrics. */
    static Result write(Corpus corpus, Trained trained, Settings settings, Consumer<ObjectNode> moreMetrics)
            throws IOException {
        Path modelFile = settings.output().toAbsolutePath();
        Path manifestFile = modelFile.resolveSibling(beside(modelFile, "manifest.json"));
        Path metricsFile = modelFile.resolveSibling(beside(modelFile, "metrics.json"));
        Model model = trained.model();
        AtomicFile.writeToDisk(settings.output(), out -> ModelFile.write(model, out));
        SortedMap<String, String> manifest = new TreeMap<>(model.manifest());
        if (manifest.containsKey("base")) {
            // The sketches of the base model's thousands of articles stay in the model file.
            manifest.put(Evaluation.SKETCHES, Sketches.of(corpus.articles()).toString());
        }
        AtomicFile.write(manifestFile, JsonWriter.indented(manifest));
        Split split = trained.split();
        ObjectNode metrics = trained.evaluation().toJson();
        metrics.putObject("split")
                .put("heldOut", split.name())
                .put("groups", split.groups())
                .put("folds", split.folds());
        moreMetrics.accept(metrics);
        AtomicFile.write(metricsFile, JsonWriter.indented(metrics));
        return new Result(
                corpus,
                split,
                trained.evaluation(),
                trained.predictions(),
                model,
                trained.warnings(),
                settings.output(),
                manifestFile,
                metricsFile);
    }

    /** Names a companion file after its model, such as {@code topics.manifest.json}, so that models can share a folder. */
    private static String beside(Path model, String name) {
        String file = model.getFileName().toString();
        String stem = file.endsWith(SUFFIX) ? file.substring(0, file.length() - SUFFIX.length()) : file;
        return stem.equals("parasift") ? name : stem + "." + name;
    }

    private static List<String> warnings(Corpus corpus, OutOfFold outOfFold, int tried) {
        List<String> warnings = new ArrayList<>();
        if (tried > 1) {
            warnings.add("the settings were chosen among " + tried
                    + " on these folds, so the scores are optimistically biased.");
        }
        int folds = outOfFold.split().folds();
        if (folds < 2) {
            warnings.add(
                    "all " + corpus.articles().size()
                            + " articles form one group, so nothing could be held out; the scores are those of a constant prediction.");
        } else {
            for (int fold = 0; fold < folds; fold++) {
                if (outOfFold.hasOneLabel(fold)) {
                    warnings.add("fold " + (fold + 1) + " holds out all rows of a label, so its scores are those of a"
                            + " constant prediction.");
                }
            }
        }
        warnings.addAll(dataWarnings(corpus));
        return warnings;
    }

    static List<String> dataWarnings(Corpus corpus) {
        List<String> warnings = new ArrayList<>();
        int counted = corpus.counted().size();
        if (counted < ENOUGH_ROWS) {
            warnings.add(counted + " " + (corpus.plain() ? "texts" : "paragraphs")
                    + " are too few to estimate performance on other data.");
        }
        if (corpus.replaced() > 0) {
            warnings.add(corpus.replaced() + " malformed UTF-8 sequences were replaced by U+FFFD.");
        }
        return warnings;
    }
}
