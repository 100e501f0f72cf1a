package org.parasift.bench.quality;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.parasift.bench.quality.VariantScorer.Accuracy;
import org.parasift.bench.report.Table;
import org.parasift.classify.Model;
import org.parasift.train.corpus.Hashes;
import org.parasift.train.internal.cache.Codec;
import org.parasift.train.internal.cache.StageCache;
import org.parasift.train.news.BuiltInTraining;
import org.parasift.train.news.CrossValidation;
import org.parasift.train.news.NewsData;
import org.parasift.train.news.NewsFolds;

/**
 * Trains variants of the paragraph model on the same folds, and scores them. {@code bench costs} measures all variants,
 * and {@code bench quality --ablation} only those of the {@link #firstStage}.
 *
 * @param threads the number of first-stage models to fit in parallel
 */
record Ablation(NewsFolds sites, VariantScorer scorer, StageCache cache, int threads, Consumer<String> progress) {
    /** A model to train, and the title of its group in reports. */
    record Variant(String kind, String name, StageCache.Computation<List<Model>> foldModels) {}

    /** A scored variant, with its model for the first fold. */
    record Row(String kind, String name, Model model, Accuracy accuracy) {}

    /** Lists the first stage on its own, and the same without each part of the recipe or of the data. */
    List<Variant> firstStage(RecipeVariants recipe, LabelledSets sets, long seed) {
        Map<String, Function<NewsData, Model>> trainers = new LinkedHashMap<>();
        trainers.put("all parts", recipe.usual());
        trainers.putAll(recipe.others(sets));
        String inputs = BuiltInTraining.fingerprint(sites, recipe.settings(), seed);
        List<Variant> variants = new ArrayList<>();
        trainers.forEach((name, trainer) -> variants.add(new Variant(
                "First stage only",
                name,
                () -> foldModels(trainer, Map.of("name", name, "inputs", inputs, "variants", definitions())))));
        return variants;
    }

    /** Hashes the class that defines the variants, because the cache's own key does not cover the benchmarks. */
    private static String definitions() throws IOException {
        try (InputStream code = RecipeVariants.class.getResourceAsStream("RecipeVariants.class")) {
            return Hashes.sha256(Objects.requireNonNull(code).readAllBytes());
        }
    }

    private List<Model> foldModels(Function<NewsData, Model> trainer, Map<String, String> key) throws IOException {
        return cache.get(
                "first-stage variant", key, Codec.MODELS, () -> CrossValidation.fit(sites, trainer, threads, what -> {})
                        .models());
    }

    /** Trains and scores each variant. */
    List<Row> measure(List<Variant> variants) throws IOException {
        List<Row> rows = new ArrayList<>();
        for (Variant variant : variants) {
            progress.accept(variant.kind + ": " + variant.name);
            List<Model> models = variant.foldModels.run();
            rows.add(new Row(variant.kind, variant.name, models.get(0), scorer.score(models)));
        }
        return rows;
    }

    /** Lays out the results by label file and by kind of inserted text. */
    static Table table(List<Row> rows) {
        List<List<Object>> cells = new ArrayList<>();
        for (Row row : rows) {
            List<Object> own = new ArrayList<>(List.of(row.kind, row.name));
            own.addAll(row.accuracy.details().values());
            cells.add(own);
        }
        return new Table(
                "Ablation",
                "Each variant is trained once. The columns that start with B show how much of each kind of inserted text is dropped."
                        + " Intervals are 95% intervals by article and exclude the variance of training.",
                "Group | Recipe | "
                        + String.join(" | ", rows.get(0).accuracy.details().keySet()),
                cells);
    }
}
