package org.parasift.train.news;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sketches;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Scores;
import org.parasift.train.fit.Fitter;

/** Writes down what a news model was trained on. */
final class NewsManifest {
    private NewsManifest() {}

    /** Returns a mutable map of the entries that every news model has. */
    static Map<String, String> of(NewsData data, NewsSettings settings, long seed) {
        Map<String, String> manifest = ofData(data, seed);
        manifest.put("settings", settings.toString());
        return manifest;
    }

    /** Returns those of them that do not describe trees. */
    static Map<String, String> ofData(NewsData data, long seed) {
        Map<String, String> manifest = new TreeMap<>(Fitter.versions());
        data.hashes().forEach((file, hash) -> manifest.put("data.sha256." + file, hash));
        manifest.put("data.articles", Integer.toString(articles(data.labelled()).size()));
        manifest.put("data.counted", counted(data.labelled()));
        manifest.put("data.raw", Integer.toString(data.raw().size()));
        manifest.put(Evaluation.SKETCHES, Sketches.of(articles(data.rows())).toString());
        manifest.put("seed", Long.toString(seed));
        return manifest;
    }

    /** Adds the entries of a model that follows the built-in recipe, with its cross-validated metrics. */
    static Map<String, String> ofBuiltIn(NewsFolds folds, NewsSettings settings, Scores scores, long seed) {
        NewsData data = folds.data();
        Map<String, String> manifest = of(data, settings, seed);
        manifest.put("data.headlines", Integer.toString(data.headlines().size()));
        manifest.put("data.labels", String.join(", ", NewsData.LABELS));
        manifest.put("data.pages.counted", counted(data.pages()));
        manifest.put("recipe", settings.recipe().toString());
        manifest.put("scores.averagePrecision", figure(scores.averagePrecision()));
        manifest.put(
                "scores.f1." + NewsData.SPAM, figure(scores.label(NewsData.SPAM).f1()));
        manifest.put("scores.heldOut", "site, " + folds.folds() + " folds, any topic, randomly selected articles");
        manifest.put("scores.kept", figure(scores.kept()));
        manifest.put("trainer", settings.trees().toString());
        return manifest;
    }

    private static List<Article> articles(List<Example> rows) {
        return rows.stream().map(Example::article).distinct().toList();
    }

    private static String counted(List<Example> rows) {
        return Long.toString(rows.stream().filter(Example::counts).count());
    }

    static String figure(double score) {
        return String.format(Locale.ROOT, "%.4f", score);
    }
}
