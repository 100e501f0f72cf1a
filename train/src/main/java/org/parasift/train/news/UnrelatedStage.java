package org.parasift.train.news;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.parasift.classify.Model;
import org.parasift.train.internal.cache.StageCache;
import org.parasift.train.internal.data.TrainingFiles;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.builtin.Stage;
import org.parasift.train.news.internal.builtin.StageCodecs;
import org.parasift.train.news.internal.generators.Sources;
import org.parasift.train.news.internal.unrelated.UnrelatedData;
import org.parasift.train.news.internal.unrelated.UnrelatedTraining;
import org.parasift.train.topic.TopicData;

/** Runs {@link Stage#UNRELATED_PARAGRAPHS}. */
record UnrelatedStage(TrainingFiles files, LabelFiles labels, Settings settings, StageCache cache) {

    /** Returns an otherwise finished model with the pass added. */
    Model addTo(Model model) throws IOException {
        Map<String, String> key = new TreeMap<>(files.hashes());
        key.put("model", StageCodecs.hash(model));
        return Stage.UNRELATED_PARAGRAPHS.run(
                cache, settings, key, StageCodecs.MODEL, own -> UnrelatedTraining.addTo(model, read(model, own), own));
    }

    private UnrelatedData read(Model model, Settings own) throws IOException {
        NewsData english = NewsDataReader.read(files.dataFolder(), labels, Stage.DATA.select(own));
        // Only the articles of the AllSides collection have a tag for their topic.
        Set<String> political = english.raw().stream()
                .filter(raw -> !raw.topic().isEmpty())
                .map(raw -> raw.article().id())
                .collect(Collectors.toSet());
        UnrelatedData data = new UnrelatedData(model, political, own);
        data.readFiles(files.dataFolder(), files.labelFolder());

        NetworkDataReader reader = new NetworkDataReader(
                files.dataFolder(), english, model.languageIdModel().orElseThrow(), own);
        Sources sources = reader.read(labels).sources();
        data.addLabelled(TopicData.training(files.dataFolder(), files.labelFolder(), own).articles().stream()
                .filter(article -> !reader.isTestSite(article.site()))
                .toList());
        data.addSources(sources);
        files.requireUnchanged();
        return data;
    }
}
