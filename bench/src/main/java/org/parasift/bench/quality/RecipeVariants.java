package org.parasift.bench.quality;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.parasift.classify.Model;
import org.parasift.features.FeatureFamily;
import org.parasift.train.fit.TreeSpec;
import org.parasift.train.news.NewsData;
import org.parasift.train.news.NewsSettings;
import org.parasift.train.news.NewsTrainer;
import org.parasift.train.news.UnsupervisedKnowledge;

/** The recipe of the shipped model, and the same without each of its parts. */
public final class RecipeVariants {
    private static final String ALONE = "site spam alone";
    private static final String WITHOUT = ALONE + " without ";

    /** Families that tie a paragraph to its article: foreign prose is found by them, site spam hardly. */
    private static final Set<String> TIES = Set.of("cohesion", "meaning", "passages");

    private static final int FEW_TREES = 20;
    private static final int FEW_SPLICES = 200;

    private final NewsSettings settings;
    private final long seed;

    /** What articles without labels teach takes half of the time, and is the same whatever part is left out. */
    private final Map<Set<String>, UnsupervisedKnowledge> known = new ConcurrentHashMap<>();

    private RecipeVariants(NewsSettings settings, long seed) {
        this.settings = settings;
        this.seed = seed;
    }

    /** The recipe itself; if {@code quick} with few trees and splices, which is a smoke test. */
    public static RecipeVariants of(long seed, boolean quick) {
        NewsSettings usual = NewsSettings.BUILT_IN;
        if (!quick) {
            return new RecipeVariants(usual, seed);
        }
        NewsSettings few =
                with(usual, few(usual.trees()), FEW_SPLICES, usual.foreign().map(RecipeVariants::few), Set.of());
        return new RecipeVariants(few, seed);
    }

    private static NewsSettings.Foreign few(NewsSettings.Foreign foreign) {
        return new NewsSettings.Foreign(
                few(foreign.trees()),
                FEW_SPLICES,
                foreign.weight(),
                foreign.offset(),
                foreign.factor(),
                foreign.step());
    }

    private static TreeSpec few(TreeSpec trees) {
        return new TreeSpec(
                FEW_TREES,
                trees.depth(),
                trees.rate(),
                trees.rowShare(),
                trees.columnShare(),
                trees.leastCover(),
                trees.lambda());
    }

    /** Returns a function that trains a model with these settings. */
    public Function<NewsData, Model> usual() {
        return by(settings);
    }

    NewsSettings settings() {
        return settings;
    }

    /** The settings as text. */
    public String text() {
        return settings.toString();
    }

    /** The score of site spam alone, and that without each part, by what differs in words. */
    public SortedMap<String, Function<NewsData, Model>> others(LabelledSets sets) {
        NewsSettings alone = settings.siteSpam();
        TreeMap<String, Function<NewsData, Model>> variants = new TreeMap<>();
        variants.put(ALONE, by(alone));
        for (FeatureFamily family : alone.recipe().families()) {
            String name = family.line().replaceFirst(" .*", "");
            if (family instanceof FeatureFamily.Columns && !TIES.contains(name)) {
                variants.put(WITHOUT + name, by(without(alone, Set.of(name))));
            }
        }
        variants.put(WITHOUT + String.join(", ", new TreeSet<>(TIES)), by(without(alone, TIES)));
        variants.put(WITHOUT + "splices", by(with(alone, alone.trees(), 0, Optional.empty(), alone.leftOut())));
        variants.put(WITHOUT + "pages", data -> by(alone)
                .apply(data.with(data.labelled(), List.of(), data.raw(), data.headlines())));
        variants.put(WITHOUT + "other labels than " + LabelledSets.DEV, data -> by(alone)
                .apply(data.with(
                        sets.rows(LabelledSets.DEV, data.labelled()), List.of(), data.raw(), data.headlines())));
        return Collections.unmodifiableSortedMap(variants);
    }

    private static NewsSettings without(NewsSettings alone, Set<String> families) {
        return with(alone, alone.trees(), alone.splices(), Optional.empty(), families);
    }

    private Function<NewsData, Model> by(NewsSettings others) {
        return data -> NewsTrainer.fit(
                data,
                known.computeIfAbsent(articles(data), unknown -> UnsupervisedKnowledge.learn(data, settings, seed)),
                others,
                seed);
    }

    /** The ids of articles without labels, and those of labelled ones with a mark. */
    private static Set<String> articles(NewsData data) {
        Set<String> ids = new HashSet<>();
        data.raw().forEach(article -> ids.add(article.article().id()));
        data.labelled().forEach(row -> ids.add("labelled " + row.article().id()));
        return ids;
    }

    private static NewsSettings with(
            NewsSettings settings,
            TreeSpec trees,
            int splices,
            Optional<NewsSettings.Foreign> foreign,
            Set<String> leftOut) {
        return settings.with(
                trees, splices, foreign, settings.subject(), settings.selfWeight(), settings.memory(), leftOut);
    }
}
