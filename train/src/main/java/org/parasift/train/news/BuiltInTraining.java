package org.parasift.train.news;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.parasift.classify.Model;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.fit.Fitter;
import org.parasift.train.internal.cache.StageCache;
import org.parasift.train.internal.data.TrainingFiles;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.internal.settings.VariantTrainer;

/**
 * Trains the built-in model. The same data, settings and seed give the same model at any thread count.
 *
 * <p>Serves only the built-in model and its benchmarks. Use {@link NewsPreset} to train on your own articles.
 */
public final class BuiltInTraining {
    /**
     * The manifest key under which the models of {@link #models} record their {@link #fingerprint}.
     *
     * @deprecated Only tree models have a fingerprint. {@link Model#manifest} lists the data and settings of the built-in model.
     */
    @Deprecated(since = "0.6.0")
    public static final String FINGERPRINT = "bench.madeFrom";

    /** The system property that names the cache folder if the caller names none. */
    private static final String FOLD_MODELS = "parasift.foldModels";

    private BuiltInTraining() {}

    /**
     * A trained model with its cross-validation results.
     *
     * @param model the model fitted on all data
     * @param heldOut calibrated predictions for labelled rows, each from a model trained without the row's site
     * @param scores metrics over the articles that were not selected for their content
     * @deprecated Use {@link #run(Path, LabelFiles, long, Consumer)} for the built-in model, or {@link NewsPreset} for trees.
     */
    @Deprecated(since = "0.6.0")
    public record Result(Model model, List<Prediction> heldOut, Scores scores) {
        public Result {
            heldOut = List.copyOf(heldOut);
        }
    }

    /**
     * Trains the built-in model with the default settings on a {@link NewsDataReader} folder. Its metrics on held-out
     * sites go to the manifest and to {@code progress}, as does a warning for each file that differs from the
     * built-in model's. The system property {@code parasift.foldModels} may name a folder in which stages are cached.
     *
     * @throws IOException if training files are missing; the message names all of them
     */
    public static Model run(Path folder, LabelFiles labels, long seed, Consumer<String> progress) throws IOException {
        Path labelFolder = labels.subjects()
                .orElseThrow(
                        () -> new IOException("no subjects.csv among the label files (expected those of train/labels)"))
                .resolveSibling("");
        Settings settings = Settings.defaults().with("seed", seed);
        return stages(folder, labelFolder, labels, settings, Optional.empty(), progress)
                .run();
    }

    /**
     * Trains the built-in model with the values of a settings file and all label files in a folder. Internal to Parasift.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag") // Javadoc supports the tag on methods
    public static Model run(
            Path folder, Path labelFolder, Settings settings, Optional<Path> cacheFolder, Consumer<String> progress)
            throws IOException {
        return stages(folder, labelFolder, LabelFiles.in(labelFolder), settings, cacheFolder, progress)
                .run();
    }

    /**
     * Trains as {@link #run(Path, Path, Settings, Optional, Consumer) run} does, and returns a function from a site to a
     * model that has not seen it. Only the topic model, the language identifier and the segmenter have. Internal to Parasift.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag") // Javadoc supports the tag on methods
    public static Function<String, Model> heldOutModels(
            Path folder, Path labelFolder, Settings settings, Optional<Path> cacheFolder, Consumer<String> progress)
            throws IOException {
        return stages(folder, labelFolder, LabelFiles.in(labelFolder), settings, cacheFolder, progress)
                .heldOutModels();
    }

    private static BuiltInStages stages(
            Path folder,
            Path labelFolder,
            LabelFiles labels,
            Settings settings,
            Optional<Path> cacheFolder,
            Consumer<String> progress)
            throws IOException {
        TrainingFiles files = TrainingFiles.check(folder, labelFolder, labels.paragraphs(), progress);
        Optional<Path> property =
                Optional.ofNullable(System.getProperty(FOLD_MODELS)).map(Path::of);
        StageCache cache = StageCache.in(cacheFolder.or(() -> property), progress);
        return new BuiltInStages(files, labels, settings.withoutTreeModels(), cache, progress);
    }

    /**
     * Trains a tree model with other data or settings, fitting up to {@code threads} folds in parallel.
     *
     * @deprecated Use {@link #run(Path, LabelFiles, long, Consumer)} for the built-in model, or {@link NewsPreset} for trees.
     */
    @Deprecated(since = "0.6.0")
    public static Result run(NewsData data, NewsSettings settings, long seed, int threads, Consumer<String> progress) {
        NewsFolds folds = NewsFolds.bySite(data, Settings.defaults().integer("folds"), seed);
        List<Model> models = models(folds, settings, seed, threads, progress);
        CrossValidation bySite =
                CrossValidation.of(folds, models.subList(0, folds.folds())).anySubject();
        NewsDecisions decisions = NewsDecisions.ofBuiltIn(bySite);
        Scores scores = decisions.scores(bySite, seed);
        Model model = decisions
                .applyTo(models.get(folds.folds()))
                .withManifest(NewsManifest.ofBuiltIn(folds, settings, scores, seed))
                .withGolden(Fitter.GOLDEN);
        return new Result(model, decisions.calibrate(bySite.predictions()), scores);
    }

    /**
     * Trains both stages, and returns uncalibrated models: one per fold by site, then one fitted on all data.
     *
     * @deprecated Use {@link #run(Path, LabelFiles, long, Consumer)} for the built-in model, or {@link NewsPreset} for trees.
     */
    @Deprecated(since = "0.6.0")
    public static List<Model> models(
            NewsFolds folds, NewsSettings settings, long seed, int threads, Consumer<String> progress) {
        try {
            return models(folds, settings, seed, threads, Optional.empty(), progress);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // only a cache reads or writes files
        }
    }

    /**
     * Trains both stages, or takes them from a cache. The folds must have been made with
     * {@code seed}.
     *
     * @deprecated Use {@link #run(Path, LabelFiles, long, Consumer)} for the built-in model, or {@link NewsPreset} for trees.
     */
    @Deprecated(since = "0.6.0")
    public static List<Model> models(
            NewsFolds folds,
            NewsSettings settings,
            long seed,
            int threads,
            Optional<Path> cacheFolder,
            Consumer<String> progress)
            throws IOException {
        Settings others = Settings.defaults().with("seed", seed).with("folds", folds.folds());
        StageCache cache = StageCache.in(cacheFolder, progress);
        Map<String, String> manifest = Map.of(FINGERPRINT, fingerprint(folds, settings, seed));
        return new ParagraphStages(folds, DataKey.of(folds.data()), settings, others, cache, threads, progress)
                .secondStage().stream()
                        .map(model -> model.withManifest(manifest))
                        .toList();
    }

    /**
     * Returns a trainer of tree models on fixed folds. It ignores {@code reference}. Internal to Parasift.
     *
     * @deprecated Use {@link #run(Path, LabelFiles, long, Consumer)} for the built-in model, or {@link NewsPreset} for trees.
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag") // Javadoc supports the tag on methods
    @Deprecated(since = "0.6.0")
    public static VariantTrainer variants(NewsFolds folds, Settings reference, StageCache cache) {
        Map<String, String> dataKey = DataKey.of(folds.data());
        return settings -> new ParagraphStages(
                        folds, dataKey, NewsSettings.builtIn(settings), settings, cache, 1, message -> {})
                .secondStage()
                .subList(0, folds.folds());
    }

    /**
     * Returns a text that differs if the data, settings, number of folds or seed differ.
     *
     * @deprecated Only tree models have a fingerprint. {@link Model#manifest} lists the data and settings of the built-in model.
     */
    @Deprecated(since = "0.6.0")
    @SuppressWarnings("InlineMeSuggester") // there is no equivalent call
    public static String fingerprint(NewsFolds folds, NewsSettings settings, long seed) {
        return folds.data().hashes() + "\n" + settings + "\n" + folds.folds() + " folds, seed " + seed;
    }
}
