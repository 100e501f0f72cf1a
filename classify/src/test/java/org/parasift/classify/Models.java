package org.parasift.classify;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.parasift.classify.internal.math.tree.RunSmoothing;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.tree.Trees.Node.Leaf;
import org.parasift.classify.internal.math.tree.Trees.Node.Split;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.LinearEngine;
import org.parasift.classify.internal.model.ModelDescription;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.model.SelfChecks;
import org.parasift.classify.internal.model.TextScores;
import org.parasift.classify.internal.model.TreeParts;
import org.parasift.classify.internal.model.TreeStages;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.learned.Lexicon;
import org.parasift.features.internal.learned.LineMemory;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.sparse.KeyNames;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.text.Article;

/** Small models for tests. */
public final class Models {
    private Models() {}

    /** Returns a model of every kind but a network, for which see {@link TinyModels}. */
    static Stream<Model> ofAllKinds() {
        Model articles = SelfChecks.record(
                FeatureWeights.of(ModelLabels.of(articles())
                                .withCalibration(new Calibration.Platt(1.25, -0.5))
                                .withPolicy(new DecisionPolicy("spam", 0.25, 0.75))
                                .withManifest(Map.of("seed", "1", "data", "äöü")))
                        .withNames(Map.of(FeatureWeights.of(articles()).key(0), "word:read more")),
                List.of("Troops leave Iraq", "", "read more\nread more"));
        Model isotonic = SelfChecks.record(
                ModelLabels.of(articles())
                        .withCalibration(new Calibration.Isotonic(List.of(0.1, 0.5, 0.9), List.of(0.0, 0.25, 1.0))),
                List.of("read more"));
        Calibration perLabel = new Calibration.PerLabel(List.of(
                new Calibration.Platt(1.5, 0.25),
                Calibration.NONE,
                new Calibration.Isotonic(List.of(0.25, 0.5), List.of(0.125, 1.0))));
        ModelImpl three = SelfChecks.record(ModelLabels.of(threeLabels()).withCalibration(perLabel), List.of("troops"));
        long key = FeatureWeights.of(threeLabels()).key(0);
        ModelImpl idf = ModelImpl.of(LinearEngine.of(
                Recipe.texts().with(Weighting.TFIDF),
                List.of("a", "b"),
                Link.ONE_VS_REST,
                new double[] {0.5, -0.25},
                new long[] {key},
                new double[] {1, 2},
                Knowledge.NONE.with(IdfTable.learned(new long[] {key}, new int[] {1}, 9))));
        return Stream.of(
                articles,
                isotonic,
                three,
                idf,
                SelfChecks.record(knowing(), List.of("read more")),
                SelfChecks.record(trees(), List.of("read more")),
                again(),
                bothAgain(),
                SelfChecks.record(either(), List.of("read more")),
                SelfChecks.record(smoothed(), List.of("read more")),
                FeatureWeights.of(three).compact(5),
                FeatureWeights.of(idf).compact(9));
    }

    /** Two labels over articles: repeats and "read more" are spam. */
    public static Model articles() {
        return with(Recipe.articles(), Map.of("repetition:equal", 4.0, "word:read more", 5.0, "word:troops", -0.75));
    }

    static Model with(Recipe recipe, Map<String, Double> weightsByName) {
        Map<String, Long> keys = keys(recipe, "Troops leave Iraq", "Read more", "Troops leave Iraq");
        long[] key = new long[weightsByName.size()];
        double[] weights = new double[2 * key.length];
        int i = 0;
        for (Map.Entry<String, Double> entry : new TreeMap<>(weightsByName).entrySet()) {
            key[i] = keys.getOrDefault(entry.getKey(), 1L);
            weights[2 * i + 1] = entry.getValue();
            i++;
        }
        return ModelImpl.of(
                LinearEngine.of(recipe, List.of("on-topic", "spam"), Link.SOFTMAX, new double[] {0, -1}, key, weights));
    }

    /** Three labels over texts, random weights. */
    public static Model threeLabels() {
        Random random = new Random(1);
        Recipe recipe = Recipe.texts();
        long[] key = keys(recipe, "troops leave iraq", "the troops left on monday", "read more").values().stream()
                .mapToLong(Long::longValue)
                .toArray();
        double[] weights = random.doubles(3L * key.length, -2, 2).toArray();
        return ModelImpl.of(LinearEngine.of(
                recipe, List.of("a", "b", "c"), Link.SOFTMAX, new double[] {0.1, 0.2, 0.3}, key, weights));
    }

    /** Two ensembles, either of which can mark a paragraph as spam. */
    public static Model either() {
        Trees site = ModelDescription.trees(ModelImpl.of(trees()).engine())
                .map(TreeStages::first)
                .orElseThrow();
        Trees both = Trees.builder(site.columns(), new double[] {-0.5, 0.25})
                .all(0, site)
                .all(
                        1,
                        Trees.builder(site.columns(), new double[] {0})
                                .tree(0, new Split(0, 0.5f, true, new Leaf(-2, 3), new Leaf(2, 1)))
                                .build())
                .build();
        return TreeParts.model(
                ModelImpl.of(trees()).engine().recipe(),
                List.of("on-topic", "spam"),
                Link.EITHER,
                both,
                ModelImpl.of(trees()).engine().common().knowledge());
    }

    /** Like {@link #either}, with the second ensemble smoothed. */
    public static Model smoothed() {
        return TreeParts.smoothed(either(), new RunSmoothing(1, 1.5));
    }

    /** Like {@link #either}, with a third ensemble that scores the topic from a text score. */
    static Model withTopicScore() {
        Trees two = ModelDescription.trees(ModelImpl.of(either()).engine())
                .map(TreeStages::first)
                .orElseThrow();
        int score = two.columns().indexOf("text:other-topic");
        Trees.Builder three = Trees.builder(two.columns(), new double[] {-0.5, 0.25, -1});
        for (int output = 0; output < 2; output++) {
            three.tree(output, new Split(output, 0.5f, true, new Leaf(-2, 3), new Leaf(2, 1)));
        }
        three.tree(2, new Split(score, 0, true, new Leaf(-2, 3), new Leaf(6, 1)));
        return TreeParts.model(
                ModelImpl.of(either()).engine().recipe(),
                either().labels(),
                Link.EITHER,
                three.build(),
                ModelImpl.of(either()).engine().common().knowledge());
    }

    /** Adds a second stage to {@link #withTopicScore}: a paragraph is spam if the previous one looks like spam. */
    static Model again() {
        Model first = withTopicScore();
        List<String> columns = TreeParts.secondColumns(first);
        Trees again = Trees.builder(columns, new double[] {-0.25})
                .tree(0, new Split(columns.indexOf("context:before-1"), 0, true, new Leaf(-2, 3), new Leaf(3, 1)))
                .tree(0, new Split(columns.indexOf("context:first"), 0, true, new Leaf(-0.5f, 3), new Leaf(0.5f, 1)))
                .build();
        return TreeParts.withSecondStage(first, again);
    }

    /** Like {@link #again}, with a second-stage score for text from unrelated articles. */
    static Model bothAgain() {
        Model first = withTopicScore();
        List<String> columns = TreeParts.secondColumns(first);
        Trees again = Trees.builder(columns, new double[] {-0.25, -0.5})
                .tree(0, new Split(columns.indexOf("context:before-1"), 0, true, new Leaf(-2, 3), new Leaf(3, 1)))
                .tree(1, new Split(columns.indexOf("context:after-1"), 0, true, new Leaf(2, 3), new Leaf(-1, 1)))
                .build();
        return TreeParts.withSecondStage(first, again);
    }

    /** Trees over columns, two text scores among them. */
    static Model trees() {
        Recipe recipe = Recipe.parse("""
                recipe 1
                tokens accent-apostrophe
                words orders=1,2
                repetition
                text-scores names=furniture,other-topic around=furniture
                weighting tf=count idf=no norm=l2
                """);
        Random random = new Random(2);
        long[] key = keys(Recipe.texts(), "troops leave iraq", "read more").values().stream()
                .mapToLong(Long::longValue)
                .toArray();
        TextScores scores = TextScores.of(
                List.of("furniture", "other-topic"),
                new double[] {0.1, -0.2},
                key,
                random.doubles(2L * key.length, -2, 2).toArray());
        Knowledge knowledge = Knowledge.NONE.with(scores);
        List<String> columns = recipe.compile(knowledge).columns();
        Trees.Builder trees = Trees.builder(columns, new double[] {0.5, 0.5});
        for (int column = 0; column < columns.size(); column++) {
            trees.tree(
                    column % 2,
                    new Split(column, 0.5f, true, new Leaf(random.nextFloat(), 3), new Leaf(random.nextFloat(), 1)));
        }
        return TreeParts.model(recipe, List.of("on-topic", "spam"), Link.SOFTMAX, trees.build(), knowledge);
    }

    /** A linear model with a lexicon and a line memory. */
    static Model knowing() {
        Recipe recipe = Recipe.parse("""
                recipe 1
                tokens accent-apostrophe
                words orders=1
                meaning
                site-memory
                weighting tf=binary idf=no norm=none
                """);
        Random random = new Random(3);
        long[] words = random.longs(4).toArray();
        float[][] vectors = {{1, 2, 3}, {0.5f, -1, 0}, {0, 0, 1}, {-1, 1, 1}};
        Knowledge knowledge = Knowledge.NONE
                .with(Lexicon.learned(8.5f, words, new float[] {1, 2, 3, 4}, vectors))
                .with(LineMemory.of(random.longs(3).toArray(), new int[] {1, 2, 3}, new int[] {1, 1, 2}));
        long[] key = {1, 2, -3};
        double[] weights = {1, -1, 2, -2, 0.5, -0.5};
        return ModelImpl.of(LinearEngine.of(
                recipe, List.of("a", "b"), Link.ONE_VS_REST, new double[] {1, -1}, key, weights, knowledge));
    }

    private static Map<String, Long> keys(Recipe recipe, String... paragraphs) {
        Extractor extractor = recipe.compile();
        AnalyzedPage page = new AnalyzedPage();
        page.open(Article.of("x", List.of(paragraphs)), extractor.tokenizer());
        KeyNames names = new KeyNames();
        for (int p = 0; p < paragraphs.length; p++) {
            extractor.extract(page, p, names);
        }
        Map<String, Long> keys = new TreeMap<>();
        names.byKey().forEach((key, name) -> keys.put(name, key));
        return keys;
    }
}
