package org.parasift.builder.data;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.examples.SourceTexts;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.text.Clusters;

/**
 * The training data of a news model.
 *
 * @param labelled the rows of labelled articles, including uncertain ones
 * @param pages the labelled rows of whole pages on any topic
 * @param raw unlabelled articles
 * @param headlines headlines on any topic
 * @param clickbait the headlines that are clickbait
 * @param cluster the near-duplicate cluster of each article ID
 * @param chosen the IDs of articles selected for their content, which are excluded from calibration
 * @param hashes the SHA-256 hash of every file read
 */
public record NewsData(
        List<Example> labelled,
        List<Example> pages,
        List<RawArticle> raw,
        List<String> headlines,
        Set<String> clickbait,
        Map<String, Integer> cluster,
        Set<String> chosen,
        SortedMap<String, String> hashes) {

    /** The label of boilerplate. */
    public static final String SPAM = NewsExamples.SPAM;

    /** The label of story text. */
    public static final String ON_TOPIC = NewsExamples.ON_TOPIC;

    public static final List<String> LABELS = NewsExamples.LABELS;

    /** Synthetic articles use the headlines at this interval. */
    static final int HEADLINE_SHARE = 3;

    public NewsData {
        labelled = List.copyOf(labelled);
        pages = List.copyOf(pages);
        raw = List.copyOf(raw);
        headlines = List.copyOf(headlines);
        clickbait = Set.copyOf(clickbait);
        cluster = Map.copyOf(cluster);
        chosen = Set.copyOf(chosen);
        hashes = Collections.unmodifiableSortedMap(new TreeMap<>(hashes));
    }

    public static boolean isSpam(Example row) {
        return NewsExamples.isSpam(row);
    }

    /** Returns every article's cluster number, independent of input order. */
    static Map<String, Integer> clusters(List<Example> labelled, List<Example> pages, List<RawArticle> raw) {
        SortedMap<String, Article> articles = new TreeMap<>();
        labelled.forEach(row -> articles.putIfAbsent(row.article().id(), row.article()));
        pages.forEach(row -> articles.putIfAbsent(row.article().id(), row.article()));
        raw.forEach(article -> articles.putIfAbsent(article.article().id(), article.article()));
        List<Article> all = List.copyOf(articles.values());
        return Clusters.byId(all, Clusters.of(all, false));
    }

    /** Returns the rows of the labelled articles, then those of the pages. */
    public List<Example> rows() {
        return Stream.concat(labelled.stream(), pages.stream()).toList();
    }

    /** Returns the texts that generators use. The titles are those of the unlabelled articles. */
    public SourceTexts sourceTexts() {
        Map<String, String> titles = new HashMap<>();
        raw.forEach(one -> titles.put(one.article().id(), one.title()));
        return new SourceTexts(labelled, pages, titles, headlines);
    }

    /** Returns a copy without the given sites. */
    public NewsData withoutSites(Set<String> sites) {
        return without(sites::contains, Set.of());
    }

    /** Returns a copy with other texts, whose clusters must be known. */
    public NewsData with(
            List<Example> newLabelled, List<Example> newPages, List<RawArticle> newRaw, List<String> newHeadlines) {
        return new NewsData(newLabelled, newPages, newRaw, newHeadlines, clickbait, cluster, chosen, hashes);
    }

    /** Returns an article's cluster number, or -1 if it is unknown. */
    public int clusterOf(String article) {
        return cluster.getOrDefault(article, -1);
    }

    int clusterOf(Article article) {
        return clusterOf(article.id());
    }

    /** Returns whether a row's article was selected for its content. */
    public boolean isChosen(Example row) {
        return chosen.contains(row.article().id());
    }

    /** Returns the clusters that contain a labelled article. */
    Set<Integer> labelledClusters() {
        return labelled.stream().map(row -> clusterOf(row.article())).collect(Collectors.toSet());
    }

    private NewsData without(Predicate<String> site, Set<Integer> clusters) {
        Predicate<Example> stays = row -> !site.test(row.site()) && !clusters.contains(clusterOf(row.article()));
        List<RawArticle> staying = raw.stream()
                .filter(one -> !site.test(one.site()) && !clusters.contains(clusterOf(one.article())))
                .toList();
        return with(
                labelled.stream().filter(stays).toList(),
                pages.stream().filter(stays).toList(),
                staying,
                headlines);
    }
}
