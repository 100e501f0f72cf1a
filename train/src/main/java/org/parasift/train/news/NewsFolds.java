package org.parasift.train.news;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.train.corpus.Example;

/**
 * Splits {@link NewsData}, including its unlabelled articles, into cross-validation folds by article or by site.
 * Near-duplicates of a held-out labelled article are never trained on, whatever their site. Deterministic.
 */
public final class NewsFolds {
    private final NewsData data;
    private final boolean sites;
    private final Map<String, Integer> foldOf;
    private final int folds;
    /** The unlabelled articles that can be held out. */
    private final List<RawArticle> raw;

    private NewsFolds(NewsData data, boolean sites, int folds, long seed) {
        this.data = data;
        this.sites = sites;
        this.folds = folds;
        this.foldOf = deal(seed);
        this.raw = rawInOneFold();
    }

    /** Creates two or more folds by cluster of near-duplicates. */
    public static NewsFolds byArticle(NewsData data, int folds, long seed) {
        return new NewsFolds(data, false, folds, seed);
    }

    /** Creates two or more folds by site. Articles of unknown sites count as one site. */
    public static NewsFolds bySite(NewsData data, int folds, long seed) {
        return new NewsFolds(data, true, folds, seed);
    }

    /** Returns the held-out unit: {@code "article"} or {@code "site"}. */
    public String name() {
        return sites ? "site" : "article";
    }

    public NewsData data() {
        return data;
    }

    /** Returns the number of folds. */
    public int folds() {
        return folds;
    }

    /** Returns the fold in which a labelled row is held out. */
    public int foldOf(Example row) {
        return fold(row.site(), row.article());
    }

    /** Returns the fold that holds out a site, or 0 for an unknown site. Requires folds by site. */
    public int foldOfSite(String site) {
        return foldOf.getOrDefault(site, 0);
    }

    /** Does the same, but spreads the unknown sites over all folds. No model of these folds has seen them. */
    int foldOfAnySite(String site) {
        return foldOf.getOrDefault(site, Math.floorMod(Tokenizer.hash(site), folds));
    }

    /** Returns a fold's labelled rows, including uncounted ones. */
    public List<Example> labelled(int fold) {
        return data.labelled().stream().filter(row -> foldOf(row) == fold).toList();
    }

    /** Returns the rows of a fold's pages. Folds by article have none, because pages always train. */
    public List<Example> pages(int fold) {
        return data.pages().stream().filter(row -> sites && foldOf(row) == fold).toList();
    }

    /** Returns a fold's unlabelled articles that have no near-duplicate outside it. */
    public List<RawArticle> raw(int fold) {
        return raw.stream()
                .filter(one -> fold(one.site(), one.article()) == fold)
                .toList();
    }

    /** Returns the training data for the model that predicts a fold. */
    public NewsData train(int fold) {
        Set<Integer> clusters = new HashSet<>();
        labelled(fold).forEach(row -> clusters.add(data.clusterOf(row.article())));
        Set<String> groups = new HashSet<>(foldOf.keySet());
        groups.removeIf(group -> foldOf.getOrDefault(group, -1) != fold);
        if (sites) {
            return data.withoutSites(groups).withoutClusters(clusters);
        }
        groups.forEach(group -> clusters.add(Integer.valueOf(group)));
        return data.withoutClusters(clusters);
    }

    private int fold(String site, Article article) {
        Integer fold = foldOf.get(group(site, article));
        if (fold == null) {
            throw new IllegalArgumentException("article " + article.id() + " of site " + site + " is not in the data");
        }
        return fold;
    }

    private String group(String site, Article article) {
        return sites ? site : Integer.toString(data.clusterOf(article));
    }

    /** Assigns groups, largest first, to the fold with the fewest labelled rows, or else unlabelled articles, or else page lines. */
    private Map<String, Integer> deal(long seed) {
        if (folds < 2) {
            throw new IllegalArgumentException(folds + " folds (expected at least 2)");
        }
        Map<String, Integer> rows = count(data.labelled(), row -> group(row.site(), row.article()));
        Map<String, Integer> articles = count(data.raw(), article -> group(article.site(), article.article()));
        TreeSet<String> all = new TreeSet<>(rows.keySet());
        Map<String, Integer> lines = sites ? count(data.pages(), Example::site) : Map.of();
        all.addAll(lines.keySet());
        all.addAll(articles.keySet());
        List<String> order = new ArrayList<>(all);
        Collections.shuffle(order, new Random(seed));
        order.sort(Comparator.comparingInt((String group) -> -rows.getOrDefault(group, 0))
                .thenComparingInt(group -> -articles.getOrDefault(group, 0)));
        int[] filledRows = new int[folds];
        int[] filledArticles = new int[folds];
        int[] filledLines = new int[folds];
        Map<String, Integer> dealt = new HashMap<>();
        for (String group : order) {
            int[] filled =
                    rows.containsKey(group) ? filledRows : articles.containsKey(group) ? filledArticles : filledLines;
            int least = 0;
            for (int fold = 1; fold < folds; fold++) {
                least = filled[fold] < filled[least] ? fold : least;
            }
            dealt.put(group, least);
            filledRows[least] += rows.getOrDefault(group, 0);
            filledArticles[least] += articles.getOrDefault(group, 0);
            filledLines[least] += lines.getOrDefault(group, 0);
        }
        return dealt;
    }

    private static <T> Map<String, Integer> count(List<T> things, Function<T, String> group) {
        Map<String, Integer> count = new TreeMap<>();
        things.forEach(thing -> count.merge(group.apply(thing), 1, Integer::sum));
        return count;
    }

    /** Returns the unlabelled articles whose whole cluster lies in one fold. */
    private List<RawArticle> rawInOneFold() {
        Map<Integer, Set<Integer>> foldsOf = new HashMap<>();
        Function<Article, Set<Integer>> ofCluster =
                article -> foldsOf.computeIfAbsent(data.clusterOf(article), cluster -> new HashSet<>());
        data.labelled().forEach(row -> ofCluster.apply(row.article()).add(foldOf(row)));
        data.raw().forEach(one -> ofCluster.apply(one.article()).add(fold(one.site(), one.article())));
        Set<String> known = Example.byArticle(data.labelled()).keySet();
        return data.raw().stream()
                .filter(one -> ofCluster.apply(one.article()).size() == 1)
                .filter(one -> !known.contains(one.article().id()))
                .toList();
    }
}
