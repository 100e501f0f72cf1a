package org.parasift.train.internal.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.parasift.text.Article;

/** Groups the articles that must share a fold. A group is identified by the index of its first article. */
public final class ArticleGroups {
    /** A line that appears in this many articles counts as boilerplate. */
    private static final int RECURS = 3;

    private ArticleGroups() {}

    /** Returns each article's cluster of near-duplicates, ignoring recurring lines. */
    public static int[] byStory(List<Article> all) {
        Map<String, Integer> articles = new HashMap<>();
        for (Article article : all) {
            lines(article).distinct().forEach(line -> articles.merge(line, 1, Integer::sum));
        }
        List<Article> stories =
                all.stream().map(article -> story(article, articles)).toList();
        return Clusters.discountingReplies(stories, false);
    }

    /** Removes the lines that appear in {@value #RECURS} or more articles, unless less than half of the article would remain. */
    private static Article story(Article article, Map<String, Integer> articles) {
        List<String> own = lines(article)
                .filter(line -> articles.getOrDefault(line, 0) < RECURS)
                .toList();
        Article story = Article.of(article.id(), own);
        return story.text().length() * 2 < article.text().length() ? article : story;
    }

    private static Stream<String> lines(Article article) {
        return article.paragraphs().stream().map(article::text);
    }

    /** Merges the clusters whose articles share a name, such as that of their site. The names are given by article ID. */
    public static int[] byName(List<Article> articles, Map<String, String> nameOf, int[] cluster) {
        if (nameOf.isEmpty()) {
            return cluster;
        }
        Map<String, Integer> firstWithName = new HashMap<>();
        Clusters merged = new Clusters(cluster.length);
        for (int a = 0; a < cluster.length; a++) {
            merged.join(a, cluster[a]);
            String name = nameOf.getOrDefault(articles.get(a).id(), "");
            if (!name.isEmpty()) {
                merged.join(a, firstWithName.merge(name, a, Math::min));
            }
        }
        return merged.first();
    }

    /** Returns the clusters of articles that share text, in their given order. */
    public static List<List<Article>> nearDuplicates(List<Article> articles, boolean plain) {
        int[] cluster = Clusters.discountingReplies(articles, plain);
        TreeMap<Integer, List<Article>> members = new TreeMap<>();
        for (int a = 0; a < cluster.length; a++) {
            members.computeIfAbsent(cluster[a], first -> new ArrayList<>()).add(articles.get(a));
        }
        return members.values().stream()
                .filter(own -> own.size() > 1)
                .map(List::copyOf)
                .toList();
    }
}
