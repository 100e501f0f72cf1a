package org.parasift.builder.training;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.parasift.builder.cache.Stage;
import org.parasift.builder.cache.StageCache;
import org.parasift.builder.cache.StageCodecs;
import org.parasift.builder.cache.StageParts;
import org.parasift.builder.data.LabelFiles;
import org.parasift.builder.data.TrainingFiles;
import org.parasift.builder.language.LanguageIdData;
import org.parasift.builder.language.LanguageIdTraining;
import org.parasift.builder.segments.SegmentData;
import org.parasift.builder.segments.SegmenterTraining;
import org.parasift.builder.settings.BuiltInSettings;
import org.parasift.builder.topic.GeopoliticsTraining;
import org.parasift.builder.topic.TopicData;
import org.parasift.builder.unrelated.OffTopicData;
import org.parasift.builder.unrelated.OffTopicTraining;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.model.NewsParts;
import org.parasift.classify.internal.model.SelfChecks;
import org.parasift.classify.internal.parts.segmenter.Segmenter;
import org.parasift.classify.internal.parts.topic.TopicFilter;
import org.parasift.train.internal.fit.Fitter;
import org.parasift.train.internal.settings.Settings;

/** Runs the {@linkplain Stage stages} of the built-in model and assembles it. A cached stage reads no data. */
final class BuiltInStages {
    /** Starts the manifest keys of the metrics on held-out sites. */
    private static final String SET_SCORES = "scores.set.";

    private final TrainingFiles files;
    private final LabelFiles labels;
    private final Settings settings;
    private final StageCache cache;
    private final Consumer<String> progress;

    BuiltInStages(
            TrainingFiles files, LabelFiles labels, Settings settings, StageCache cache, Consumer<String> progress) {
        this.files = files;
        this.labels = labels;
        this.settings = settings;
        this.cache = cache;
        this.progress = progress;
    }

    /** Trains the model. The short stages come first, so that a fault in their data shows early. */
    Model run() throws IOException {
        warnAboutUnusedSettings();
        StageParts topic = topic();
        StageParts identifier = identifier();
        Model network = network(identifier).model();
        reportScores(network);
        Model model = withOffTopic(new UnrelatedStage(files, labels, settings, cache).addTo(withTopic(network, topic)));
        Map<String, String> manifest = new TreeMap<>(model.manifest());
        manifest.putAll(topic.manifest());
        manifest.putAll(identifier.manifest());
        manifest.putAll(settings.without("markup").manifest());
        return SelfChecks.record(model.withManifest(manifest), Fitter.GOLDEN);
    }

    /** Returns a function from a site to the model of the fold that holds it out, without the pass for unrelated paragraphs. */
    Function<String, Model> heldOutModels() throws IOException {
        StageParts topic = topic();
        return network(identifier()).heldOutModels(model -> withTopic(model, topic));
    }

    private void warnAboutUnusedSettings() {
        Map<String, String> changed =
                settings.only(List.of("folds", "segments")).manifest();
        changed.entrySet().removeAll(BuiltInSettings.defaults().manifest().entrySet());
        if (!changed.isEmpty() && !settings.flag("segments.retrain")) {
            progress.accept("warning: these settings apply only with segments.retrain = true: "
                    + String.join(", ", changed.keySet()).replace("settings.", ""));
        }
    }

    private static Model withTopic(Model model, StageParts topic) {
        return NewsModel.of(model).withTopic(topic.parts().topicModel().orElseThrow());
    }

    private Model withOffTopic(Model model) throws IOException {
        Map<String, String> key = new TreeMap<>(files.hashes());
        key.put("model", StageCodecs.hash(model));
        return Stage.OFF_TOPIC_PARAGRAPHS.run(cache, settings, key, StageCodecs.MODEL, own -> {
            TopicData topics = TopicData.training(files.dataFolder(), files.labelFolder(), own);
            OffTopicData data = OffTopicData.read(topics.articles(), files.labelFolder(), own);
            files.requireUnchanged();
            return OffTopicTraining.addTo(model, data, own);
        });
    }

    private StageParts topic() throws IOException {
        return Stage.TOPIC_MODEL.run(cache, settings, files.hashes(), StageCodecs.PARTS, this::topicModel);
    }

    private StageParts identifier() throws IOException {
        return Stage.LANGUAGE_IDENTIFIER.run(
                cache, settings, files.hashes(), StageCodecs.PARTS, this::languageIdentifier);
    }

    /** Returns the topic model and its manifest entries. */
    private StageParts topicModel(Settings own) throws IOException {
        TopicData topics = TopicData.training(files.dataFolder(), files.labelFolder(), own);
        files.requireUnchanged();
        TopicFilter filter = new TopicFilter(GeopoliticsTraining.fit(topics.articles(), own), true);
        return new StageParts(NewsParts.NONE.withTopic(filter), GeopoliticsTraining.manifest(topics));
    }

    /** Returns the language identifier and its manifest entries. */
    private StageParts languageIdentifier(Settings own) throws IOException {
        LanguageIdData samples = LanguageIdData.read(files.dataFolder(), files.labelFolder(), own);
        files.requireUnchanged();
        return new StageParts(NewsParts.NONE.withLanguageId(LanguageIdTraining.fit(samples, own)), samples.manifest());
    }

    private NetworkStage network(StageParts identifier) throws IOException {
        NewsParts parts = identifier.parts().withSegments(segmenter(identifier));
        return new NetworkStage(files, labels, settings, cache, parts, progress);
    }

    /** Returns the built-in model's segmenter, or on request a new one that learns from that model's predictions. */
    private Segmenter segmenter(StageParts identifier) throws IOException {
        Model builtIn = ParagraphClassifier.builtIn().model();
        if (!settings.flag("segments.retrain")) {
            return NewsModel.of(builtIn).parts().segmenter().orElseThrow();
        }
        Map<String, String> key = new TreeMap<>(files.hashes());
        key.put("language identifier", StageCodecs.hash(identifier.parts()));
        key.put("built-in model", StageCodecs.hash(builtIn));
        StageParts trained = Stage.SEGMENTS.run(cache, settings, key, StageCodecs.PARTS, own -> {
            SegmentData texts = SegmentDataReader.read(
                    files.dataFolder(),
                    labels,
                    identifier.parts().languageIdModel().orElseThrow(),
                    own);
            files.requireUnchanged();
            Segmenter segments = new SegmenterTraining(texts, builtIn.anySubject(), own).fit();
            return new StageParts(NewsParts.NONE.withSegments(segments), Map.of());
        });
        return Objects.requireNonNull(trained.parts().segments());
    }

    private void reportScores(Model model) {
        model.manifest().forEach((key, metrics) -> {
            if (key.startsWith(SET_SCORES)) {
                String set = key.substring(SET_SCORES.length()).replace('-', ' ');
                progress.accept("held-out sites, " + set + ": " + metrics);
            }
        });
    }
}
