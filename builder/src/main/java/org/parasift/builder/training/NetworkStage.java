package org.parasift.builder.training;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.parasift.builder.cache.Codec;
import org.parasift.builder.cache.Stage;
import org.parasift.builder.cache.StageCache;
import org.parasift.builder.cache.StageCodecs;
import org.parasift.builder.data.LabelFiles;
import org.parasift.builder.data.NewsData;
import org.parasift.builder.data.NewsDataReader;
import org.parasift.builder.data.TrainingFiles;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.network.NetworkData;
import org.parasift.builder.network.NetworkTraining;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.NewsParts;
import org.parasift.train.internal.settings.Settings;

/** Runs {@link Stage#NETWORK}. */
final class NetworkStage {
    private final TrainingFiles files;
    private final LabelFiles labels;
    private final Settings settings;
    private final StageCache cache;
    private final Consumer<String> progress;

    /** The language identifier and the segmenter. */
    private final NewsParts parts;

    private record Texts(NetworkData data, Map<String, String> manifest) {}

    NetworkStage(
            TrainingFiles files,
            LabelFiles labels,
            Settings settings,
            StageCache cache,
            NewsParts parts,
            Consumer<String> progress) {
        this.files = files;
        this.labels = labels;
        this.settings = settings;
        this.cache = cache;
        this.progress = progress;
        this.parts = parts;
    }

    /** Returns the calibrated model, without a topic model. */
    Model model() throws IOException {
        return Stage.NETWORK.run(cache, settings, key("all sites"), StageCodecs.MODEL, own -> {
            Texts texts = read(own);
            Model model = NetworkTraining.fit(texts.data, parts, own, progress);
            Map<String, String> manifest = new TreeMap<>(texts.manifest);
            manifest.putAll(model.manifest());
            return model.withManifest(manifest);
        });
    }

    /** Returns a function from a site to a calibrated model that has not seen it. */
    Function<String, Model> heldOutModels(Function<Model, Model> finish) throws IOException {
        List<Model> models = Stage.NETWORK
                .run(
                        cache,
                        settings,
                        key("folds"),
                        Codec.MODELS,
                        own -> NetworkTraining.fitFolds(read(own).data, parts, own, progress))
                .stream()
                .map(finish)
                .toList();
        return site -> models.get(NetworkTraining.foldOf(NewsExamples.domain(site), settings));
    }

    private Map<String, String> key(String result) throws IOException {
        Map<String, String> key = new TreeMap<>(files.hashes());
        key.put("result", result);
        key.put("parts", StageCodecs.hash(parts));
        return key;
    }

    private Texts read(Settings own) throws IOException {
        Texts texts = cache.timed("texts and labels: read", () -> {
            NewsData english = NewsDataReader.read(files.dataFolder(), labels, Stage.DATA.select(own));
            NetworkData data = new NetworkDataReader(
                            files.dataFolder(), english, parts.languageIdModel().orElseThrow(), own)
                    .read(labels);
            Map<String, String> manifest = NewsManifest.ofData(english, own.seed());
            data.hashes().forEach((file, hash) -> manifest.put("network.sha256." + file, hash));
            return new Texts(data, manifest);
        });
        files.requireUnchanged();
        return texts;
    }
}
