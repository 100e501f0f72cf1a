package org.parasift.train.news;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Consumer;
import org.parasift.classify.FixedRule;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.fit.Fitter;
import org.parasift.train.topic.TopicData;
import org.parasift.train.topic.TopicTraining;

/**
 * Trains the built-in model. Cross-validation by site provides the training rows of the second stage and the predictions from which
 * calibration and thresholds are learned. The same data, settings and seed give the same model at any thread count.
 */
public final class BuiltInTraining {
    /** The manifest key under which the models of {@link #models} record their {@link #fingerprint}. */
    public static final String FINGERPRINT = "bench.madeFrom";

    private static final int FOLDS = 5;
    private static final int THREADS = 2;

    /** The system property that names a cache folder for the fold models, which {@code bench quality --models} also reads. */
    private static final String FOLD_MODELS = "parasift.foldModels";

    private BuiltInTraining() {}

    /**
     * A trained model with its cross-validation results.
     *
     * @param model the model fitted on all data
     * @param heldOut calibrated predictions for labelled rows, each from a model trained without the row's site
     * @param scores metrics over the articles that were not selected for their content
     */
    public record Result(Model model, List<Prediction> heldOut, Scores scores) {
        public Result {
            heldOut = List.copyOf(heldOut);
        }
    }

    /**
     * Trains the built-in model and its topic model on a {@link NewsDataReader} folder. Its metrics on the {@link
     * HeldOutSets} go to the manifest and to {@code progress}.
     */
    public static Model run(Path folder, LabelFiles labels, long seed, Consumer<String> progress) throws IOException {
        NewsData data = NewsDataReader.read(folder, labels);
        progress.accept("training on " + data.labelled().size() + " paragraphs of articles and "
                + data.pages().size() + " lines of pages; this takes several minutes");
        NewsFolds folds = NewsFolds.bySite(data, FOLDS, seed);
        List<Model> models = cachedModels(folds, seed, progress);
        CrossValidation bySite = CrossValidation.of(folds, models.subList(0, FOLDS));
        Model model =
                finish(bySite, models.get(FOLDS), NewsSettings.BUILT_IN, seed).model();
        Map<String, String> manifest = new TreeMap<>(model.manifest());
        HeldOutSets.read(folder, data)
                .predict(bySite, NewsDecisions.ofBuiltIn(bySite))
                .forEach((set, rows) -> {
                    Scores scores = Scores.of(NewsData.LABELS, rows, seed);
                    double f1 = scores.label(NewsData.SPAM).f1();
                    String metrics =
                            String.format(Locale.ROOT, "spam F1 %.3f, on-topic recall %.4f", f1, scores.kept());
                    manifest.put("scores.set." + set.replace(' ', '-'), metrics);
                    progress.accept("held-out sites, " + set + ": " + metrics);
                });
        OtherLanguageTraining languages = new OtherLanguageTraining(folder, labels, data, seed);
        if (!languages.texts().isEmpty()) {
            model = model.withOtherLanguages(languages.fit(language -> true));
            progress.accept("trained the model for other languages");
        }
        Optional<Path> topicLabels = labels.topicFolder();
        if (topicLabels.isPresent() && Files.exists(folder.resolve(TopicData.POOL))) {
            TopicData topics = TopicData.training(folder, topicLabels.get());
            model = model.withTopicModel(TopicTraining.fit(topics.articles(), seed))
                    .withGolden(Fitter.GOLDEN);
            manifest.putAll(TopicTraining.manifest(topics));
        } else {
            progress.accept(
                    "warning: the model has no topic filter, because " + TopicData.POOL + " or its labels are missing");
        }
        // In the ablation of bench quality, these rules save no story text.
        return model.without(FixedRule.LONG_PARAGRAPH)
                .without(FixedRule.SINGLE_LINE)
                .withManifest(manifest);
    }

    /** Trains the paragraph models, or resumes from those that an earlier run with the same inputs has cached. */
    private static List<Model> cachedModels(NewsFolds folds, long seed, Consumer<String> progress) throws IOException {
        String cache = System.getProperty(FOLD_MODELS);
        List<Path> files = new ArrayList<>();
        List<Model> models = new ArrayList<>();
        for (int i = 1; cache != null && i <= FOLDS + 1; i++) {
            Path file = Files.createDirectories(Path.of(cache)).resolve("site-" + i + ".psm");
            files.add(file);
            if (Files.exists(file)) {
                models.add(ModelFile.read(file));
            }
        }
        String inputs = fingerprint(folds, NewsSettings.BUILT_IN, seed);
        if (models.size() == FOLDS + 1
                && models.stream()
                        .allMatch(model -> inputs.equals(model.manifest().get(FINGERPRINT)))) {
            progress.accept("resuming from the fold models in " + cache);
            return models;
        }
        models = models(folds, NewsSettings.BUILT_IN, seed, THREADS, progress);
        for (int i = 0; i < files.size(); i++) {
            ModelFile.write(models.get(i), files.get(i));
        }
        return models;
    }

    /** Trains a model with other data or settings, fitting up to {@code threads} folds in parallel. */
    public static Result run(NewsData data, NewsSettings settings, long seed, int threads, Consumer<String> progress) {
        NewsFolds folds = NewsFolds.bySite(data, FOLDS, seed);
        List<Model> models = models(folds, settings, seed, threads, progress);
        return finish(
                CrossValidation.of(folds, models.subList(0, FOLDS)).anySubject(), models.get(FOLDS), settings, seed);
    }

    /** Trains both stages, and returns uncalibrated models: one per fold by site, then one fitted on all data. */
    public static List<Model> models(
            NewsFolds folds, NewsSettings settings, long seed, int threads, Consumer<String> progress) {
        NewsData data = folds.data();
        UnsupervisedKnowledge known = UnsupervisedKnowledge.learn(data, settings, seed);
        progress.accept("learned word vectors");
        ForkJoinTask<Model> whole = ForkJoinTask.adapt(() -> NewsTrainer.fit(data, known, settings, seed));
        if (threads > 1) {
            whole = whole.fork();
        }
        CrossValidation first = CrossValidation.fit(
                folds, part -> NewsTrainer.fit(part, known.forFolds(), settings, seed), threads, progress);
        Model firstStage = threads > 1 ? whole.join() : whole.invoke();
        ContextTraining context = new ContextTraining(first, seed);
        List<Model> models = new ArrayList<>(context.heldOut(progress).models());
        models.add(firstStage.withSecondTrees(context.fit()));
        Map<String, String> manifest = Map.of(FINGERPRINT, fingerprint(folds, settings, seed));
        return models.stream().map(model -> model.withManifest(manifest)).toList();
    }

    /** Returns a text that differs if the data, settings, number of folds or seed differ. */
    public static String fingerprint(NewsFolds folds, NewsSettings settings, long seed) {
        return folds.data().hashes() + "\n" + settings + "\n" + folds.folds() + " folds, seed " + seed;
    }

    private static Result finish(CrossValidation bySite, Model whole, NewsSettings settings, long seed) {
        NewsData data = bySite.folds().data();
        NewsDecisions decisions = NewsDecisions.ofBuiltIn(bySite);
        Scores scores = Scores.of(NewsData.LABELS, decisions.calibrate(NewsDecisions.unselected(bySite)), seed);
        Model model = decisions
                .applyTo(whole)
                .withManifest(manifest(data, settings, scores, seed))
                .withGolden(Fitter.GOLDEN);
        return new Result(model, decisions.calibrate(bySite.predictions()), scores);
    }

    private static Map<String, String> manifest(NewsData data, NewsSettings settings, Scores scores, long seed) {
        Map<String, String> manifest = NewsManifest.of(data, settings, seed);
        manifest.put("data.headlines", Integer.toString(data.headlines().size()));
        manifest.put("data.labels", String.join(", ", NewsData.LABELS));
        manifest.put("data.pages.counted", NewsManifest.counted(data.pages()));
        manifest.put("recipe", settings.recipe().toString());
        manifest.put("scores.averagePrecision", NewsManifest.figure(scores.averagePrecision()));
        double f1 = scores.label(NewsData.SPAM).f1();
        manifest.put("scores.f1." + NewsData.SPAM, NewsManifest.figure(f1));
        manifest.put("scores.heldOut", "site, " + FOLDS + " folds, any topic, randomly selected articles");
        manifest.put("scores.kept", NewsManifest.figure(scores.kept()));
        manifest.put("trainer", settings.trees().toString());
        return manifest;
    }
}
