package org.parasift.builder.training;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.parasift.builder.data.NewsData;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.fit.Fitter;
import org.parasift.train.internal.text.Sketches;

/** Writes down what a news model was trained on. */
final class NewsManifest {
    private NewsManifest() {}

    /** Returns those of them that do not describe trees. */
    static Map<String, String> ofData(NewsData data, long seed) {
        Map<String, String> manifest = new TreeMap<>(Fitter.versions());
        data.hashes().forEach((file, hash) -> manifest.put("data.sha256." + file, hash));
        manifest.put("data.articles", Integer.toString(articles(data.labelled()).size()));
        manifest.put("data.counted", counted(data.labelled()));
        manifest.put("data.raw", Integer.toString(data.raw().size()));
        manifest.put(TrainedOn.SKETCHES, Sketches.of(articles(data.rows())).toString());
        manifest.put("seed", Long.toString(seed));
        return manifest;
    }

    private static List<Article> articles(List<Example> rows) {
        return rows.stream().map(Example::article).distinct().toList();
    }

    private static String counted(List<Example> rows) {
        return Long.toString(rows.stream().filter(Example::isCounted).count());
    }
}
