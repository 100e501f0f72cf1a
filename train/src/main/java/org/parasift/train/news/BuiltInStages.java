package org.parasift.train.news;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.FixedRule;
import org.parasift.classify.LanguageIdModel;
import org.parasift.classify.MarkupModel;
import org.parasift.classify.Model;
import org.parasift.classify.SegmentModel;
import org.parasift.train.eval.CrossValidator;
import org.parasift.train.eval.Scores;
import org.parasift.train.fit.Fitter;
import org.parasift.train.fit.TooFewRowsException;
import org.parasift.train.internal.cache.Codec;
import org.parasift.train.internal.cache.StageCache;
import org.parasift.train.internal.data.TrainingFiles;
import org.parasift.train.internal.settings.Pruning;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.builtin.OtherLanguageData;
import org.parasift.train.news.internal.builtin.Stage;
import org.parasift.train.news.internal.builtin.StageCodecs;
import org.parasift.train.news.internal.examples.NewsExamples;
import org.parasift.train.news.internal.language.LanguageIdData;
import org.parasift.train.news.internal.language.LanguageIdTraining;
import org.parasift.train.news.internal.segments.SegmentData;
import org.parasift.train.news.internal.segments.SegmenterTraining;
import org.parasift.train.topic.TopicData;
import org.parasift.train.topic.TopicTraining;

/** Runs every {@link Stage} and assembles the built-in model. The data is read only if a stage that needs it is not cached. */
final class BuiltInStages {
    /** Starts the manifest keys of the metrics on the {@link HeldOutSets}. */
    private static final String SET_SCORES = "scores.set.";

    private static final List<String> TREE_SECTIONS = List.of(
            "folds",
            "omitted-rules",
            "word-vectors",
            "text-scores",
            "first-stage",
            "second-stage",
            "calibration",
            "pruning",
            "other-languages",
            "segments");

    private final TrainingFiles files;
    private final LabelFiles labels;
    private final Settings settings;
    private final StageCache cache;
    private final Consumer<String> progress;
    private @Nullable NewsData data;
    private @Nullable List<Model> secondStage;

    BuiltInStages(
            TrainingFiles files, LabelFiles labels, Settings settings, StageCache cache, Consumer<String> progress) {
        this.files = files;
        this.labels = labels;
        this.settings = settings;
        this.cache = cache;
        this.progress = progress;
    }

    /**
     * The results of all stages.
     *
     * @param english the paragraph model with its language identifier
     * @param segments the model without each fold, with its segmenter; then an otherwise empty model with the final segmenter
     */
    private record Parts(Model topic, Model identifier, MarkupModel languages, Model english, List<Model> segments) {}

    /** Trains the model. */
    Model run() throws IOException {
        if (trainsNetwork()) {
            Model topic = topic();
            Model identifier = identifier();
            Model model = new NetworkStage(files, labels, settings, cache, identifier, progress).model();
            reportScores(model);
            Map<String, String> manifest = new TreeMap<>(model.manifest());
            manifest.putAll(topic.manifest());
            manifest.putAll(identifier.manifest());
            manifest.putAll(settings.without("markup").manifest());
            return withTopic(model, topic).withManifest(manifest).withGolden(Fitter.GOLDEN);
        }
        Parts parts = parts();
        SegmentModel segments =
                parts.segments.get(parts.segments.size() - 1).segmentModel().orElseThrow();
        return assemble(parts.english.withSegmentModel(segments), parts.languages, parts.topic, parts.identifier);
    }

    /** Returns a function from a site to the model of the fold that holds it out. */
    Function<String, Model> heldOutModels() throws IOException {
        if (trainsNetwork()) {
            Model topic = topic();
            return new NetworkStage(files, labels, settings, cache, identifier(), progress)
                    .heldOutModels(model -> withTopic(model, topic));
        }
        Parts parts = parts();
        NewsFolds folds = folds(Stage.SEGMENTS.select(settings));
        List<Model> models = parts.segments.subList(0, folds.folds()).stream()
                .map(model -> Pruning.apply(model, settings)
                        .withTopicModel(parts.topic.topicModel().orElseThrow()))
                .toList();
        return site -> models.get(folds.foldOfAnySite(NewsExamples.domain(site)));
    }

    /** Returns whether the settings ask for a network, and warns about changed ones that concern the trees. */
    private boolean trainsNetwork() {
        if (settings.integer("network.epochs") == 0) {
            return false;
        }
        Map<String, String> changed = settings.only(TREE_SECTIONS).manifest();
        changed.entrySet().removeAll(Settings.defaults().manifest().entrySet());
        if (!changed.isEmpty()) {
            progress.accept("warning: most of these settings concern only the trees, which network.epochs = 0 trains: "
                    + String.join(", ", changed.keySet()).replace("settings.", ""));
        }
        return true;
    }

    private static Model withTopic(Model model, Model topic) {
        return model.withTopicModel(topic.topicModel().orElseThrow());
    }

    private Model topic() throws IOException {
        return Stage.TOPIC_MODEL.run(cache, settings, files.hashes(), StageCodecs.MODEL, this::topicModel);
    }

    private Model identifier() throws IOException {
        return Stage.LANGUAGE_IDENTIFIER.run(
                cache, settings, files.hashes(), StageCodecs.MODEL, this::languageIdentifier);
    }

    /** The short stages come first, so that a fault in their data shows early. */
    private Parts parts() throws IOException {
        Model topic = topic();
        Model identifier = identifier();
        // Later stages depend only on what the reader has used, and so not on the topic model's files.
        SortedMap<String, String> dataKey =
                Stage.DATA.run(cache, settings, files.hashes(), StageCodecs.HASHES, own -> DataKey.of(data()));
        MarkupModel languages = Stage.OTHER_LANGUAGES.run(
                cache, settings, otherLanguagesKey(dataKey), Codec.MARKUP_MODEL, this::otherLanguages);
        Model paragraphs = Stage.CALIBRATION.run(
                cache, settings, dataKey, StageCodecs.MODEL, own -> calibratedModel(dataKey, own));
        reportScores(paragraphs);
        Model english = withLanguageRules(paragraphs, identifier);
        List<Model> segments = Stage.SEGMENTS.run(
                cache,
                settings,
                segmentsKey(dataKey, identifier),
                Codec.MODELS,
                own -> segments(dataKey, english, own));
        return new Parts(topic, identifier, languages, english, segments);
    }

    /** Returns an otherwise empty model with the topic model and its manifest entries. */
    private Model topicModel(Settings own) throws IOException {
        TopicData topics = TopicData.training(files.dataFolder(), files.labelFolder(), own);
        files.requireUnchanged();
        return StageCodecs.EMPTY
                .withTopicModel(TopicTraining.fit(topics.articles(), own))
                .withManifest(TopicTraining.manifest(topics));
    }

    /** Returns an otherwise empty model with the language identifier and its manifest entries. */
    private Model languageIdentifier(Settings own) throws IOException {
        LanguageIdData samples = LanguageIdData.read(files.dataFolder(), files.labelFolder(), own);
        files.requireUnchanged();
        return StageCodecs.EMPTY
                .withLanguageIdModel(LanguageIdTraining.fit(samples, own))
                .withManifest(samples.manifest());
    }

    private NewsData data() throws IOException {
        if (data == null) {
            NewsData read = cache.timed(
                    "texts and labels: read",
                    () -> NewsDataReader.read(files.dataFolder(), labels, Stage.DATA.select(settings)));
            files.requireUnchanged();
            progress.accept("training on " + read.labelled().size() + " paragraphs of articles and "
                    + read.pages().size() + " lines of pages");
            data = read;
        }
        return data;
    }

    private Map<String, String> otherLanguagesKey(Map<String, String> dataKey) {
        Map<String, String> key = new TreeMap<>(files.hashes());
        key.keySet().removeIf(file -> !OtherLanguageData.isOwnFile(file));
        key.putAll(dataKey);
        return key;
    }

    private MarkupModel otherLanguages(Settings own) throws IOException {
        OtherLanguageTraining training = new OtherLanguageTraining(files.dataFolder(), labels, data(), own);
        files.requireUnchanged();
        if (training.texts().isEmpty()) {
            throw new TooFewRowsException("no labelled article or web page is in a language other than English");
        }
        return training.fit(language -> true);
    }

    /** Returns the paragraph model with its calibration, thresholds and cross-validated metrics. */
    private Model calibratedModel(Map<String, String> dataKey, Settings own) throws IOException {
        HeldOutSets sets = HeldOutSets.read(files.dataFolder(), data());
        files.requireUnchanged();
        NewsFolds folds = folds(own);
        NewsSettings recipe = NewsSettings.builtIn(own);
        List<Model> models = secondStage(folds, dataKey, own);

        CrossValidation bySite = CrossValidation.ofUnselected(folds, models.subList(0, folds.folds()));
        NewsDecisions decisions = NewsDecisions.ofBuiltIn(bySite, own);
        Scores scores = decisions.scores(bySite, own.seed());
        Map<String, String> manifest = NewsManifest.ofBuiltIn(folds, recipe, scores, own.seed());
        sets.predict(bySite, decisions)
                .forEach((set, rows) -> manifest.put(
                        SET_SCORES + set.replace(' ', '-'), describe(Scores.of(NewsData.LABELS, rows, own.seed()))));
        return decisions.applyTo(models.get(folds.folds())).withManifest(manifest);
    }

    private NewsFolds folds(Settings own) throws IOException {
        return NewsFolds.bySite(data(), own.integer("folds"), own.seed());
    }

    /** Returns the uncalibrated models, which two stages need: one per fold, and then one trained on all data. */
    private List<Model> secondStage(NewsFolds folds, Map<String, String> dataKey, Settings own) throws IOException {
        if (secondStage == null) {
            int threads = CrossValidator.DEFAULT.threads();
            secondStage = new ParagraphStages(folds, dataKey, NewsSettings.builtIn(own), own, cache, threads, progress)
                    .secondStage();
        }
        return secondStage;
    }

    /** Adds the language identifier, and switches off the omitted rules. */
    private Model withLanguageRules(Model paragraphs, Model identifier) {
        Model model =
                paragraphs.withLanguageIdModel(identifier.languageIdModel().orElseThrow());
        for (FixedRule rule : settings.rules("omitted-rules")) {
            model = model.without(rule);
        }
        return model;
    }

    /** The segmenter also depends on the files of the language identifier and of the other languages, and on scraper output. */
    private Map<String, String> segmentsKey(Map<String, String> dataKey, Model identifier) {
        Map<String, String> key = new TreeMap<>(identifier.manifest());
        key.putAll(otherLanguagesKey(dataKey));
        key.putAll(scraperOutputHash());
        return key;
    }

    private Map<String, String> scraperOutputHash() {
        Map<String, String> hash = new TreeMap<>();
        files.hashes().forEach((file, sha256) -> {
            if (file.endsWith(SegmentDataReader.SCRAPED)) {
                hash.put("segments.sha256." + Path.of(file).getFileName(), sha256);
            }
        });
        return hash;
    }

    /** Returns {@link Parts#segments} for a finished paragraph model. */
    private List<Model> segments(Map<String, String> dataKey, Model english, Settings own) throws IOException {
        NewsFolds folds = folds(own);
        OtherLanguageTraining training = new OtherLanguageTraining(files.dataFolder(), labels, data(), own);
        List<MarkupModel> languages = IntStream.range(0, folds.folds())
                .parallel()
                .mapToObj(fold -> training.fit(language -> true, site -> folds.foldOfAnySite(site) != fold))
                .toList();
        List<Model> paragraphs = calibratedFolds(folds, dataKey, english, own);
        List<Model> foldModels = IntStream.range(0, folds.folds())
                .mapToObj(fold -> paragraphs.get(fold).withOtherLanguages(languages.get(fold)))
                .toList();
        LanguageIdModel identifier = english.languageIdModel().orElseThrow();
        SegmentData texts = SegmentDataReader.read(files.dataFolder(), labels, folds, identifier, training, own);
        files.requireUnchanged();
        List<Model> results = new ArrayList<>();
        for (SegmentModel segments : new SegmenterTraining(texts, foldModels, own).fit()) {
            int fold = results.size();
            results.add((fold < folds.folds() ? foldModels.get(fold) : StageCodecs.EMPTY).withSegmentModel(segments));
        }
        return results;
    }

    /** Returns the paragraph model without each fold, with the calibration and the rules of the finished one. */
    private List<Model> calibratedFolds(NewsFolds folds, Map<String, String> dataKey, Model english, Settings own)
            throws IOException {
        return secondStage(folds, dataKey, own).subList(0, folds.folds()).stream()
                .map(model ->
                        withLanguageRules(model.with(english.calibration()).with(english.policy()), english))
                .toList();
    }

    private static String describe(Scores scores) {
        double f1 = scores.label(NewsData.SPAM).f1();
        return String.format(Locale.ROOT, "spam F1 %.3f, on-topic recall %.4f", f1, scores.kept());
    }

    private void reportScores(Model model) {
        model.manifest().forEach((key, metrics) -> {
            if (key.startsWith(SET_SCORES)) {
                String set = key.substring(SET_SCORES.length()).replace('-', ' ');
                progress.accept("held-out sites, " + set + ": " + metrics);
            }
        });
    }

    private Model assemble(Model paragraphs, MarkupModel languages, Model topic, Model identifier) {
        Model model = Pruning.apply(paragraphs, settings)
                .withOtherLanguages(languages)
                .withTopicModel(topic.topicModel().orElseThrow());
        Map<String, String> manifest = new TreeMap<>(paragraphs.manifest());
        manifest.putAll(topic.manifest());
        manifest.putAll(identifier.manifest());
        languages.manifest().forEach((key, hash) -> {
            if (key.startsWith(OtherLanguageData.HASH)) {
                manifest.put(key, hash);
            }
        });
        manifest.putAll(scraperOutputHash());
        manifest.putAll(settings.without("markup").without("network").manifest());
        return model.withManifest(manifest).withGolden(Fitter.GOLDEN);
    }
}
