package org.parasift.train.corpus;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.text.Article;
import org.parasift.train.internal.text.Clusters;
import org.parasift.train.internal.text.Shingles;

/**
 * Cross-validation folds. An article and its near-duplicates always share a fold, so a model is never tested on text
 * that it was trained on. The same corpus and seed give the same folds.
 *
 * @param name the unit that is held out: {@code "article"}, {@code "site"} or {@code "text"}
 * @param parts the counted rows of each fold, in corpus order
 * @param groups the number of groups that were distributed over the folds
 */
public record Split(String name, List<List<Example>> parts, int groups) {
    /** With at most this many groups, each is its own fold. */
    private static final int LEAVE_ONE_OUT = 10;

    private static final int FOLDS = 5;

    /** A line that appears in this many articles counts as boilerplate. */
    private static final int RECURS = 3;

    public Split {
        parts = parts.stream().map(List::copyOf).toList();
    }

    /** Returns the default folds: {@link #byArticle} for articles and {@link #byText} for standalone texts. */
    public static Split of(Corpus corpus, long seed) {
        return corpus.plain() ? byText(corpus, FOLDS, seed) : byArticle(corpus, seed);
    }

    /** Splits by near-duplicate cluster into up to ten folds of similar size. */
    public static Split byArticle(Corpus corpus, long seed) {
        return grouped("article", corpus, Clusters.discountingReplies(corpus.articles(), false), seed);
    }

    /**
     * Splits like {@link #byArticle}, but ignores lines that appear in {@value #RECURS} or more articles, since a
     * shared footer would put a whole site in one fold. Articles that consist mostly of such lines are compared in
     * full.
     */
    public static Split withinSite(Corpus corpus, long seed) {
        return grouped("article", corpus, stories(corpus), seed);
    }

    /** Returns the first article of each article's cluster, ignoring recurring lines. */
    public static int[] stories(Corpus corpus) {
        Map<String, Integer> articles = new HashMap<>();
        for (Article article : corpus.articles()) {
            lines(article).distinct().forEach(line -> articles.merge(line, 1, Integer::sum));
        }
        List<Article> stories = corpus.articles().stream()
                .map(article -> story(article, articles))
                .toList();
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

    /**
     * Splits by site, to measure performance on unseen sites. Sites that share near-duplicate articles stay together,
     * and an article without a site counts as its own site.
     */
    public static Split bySite(Corpus corpus, long seed) {
        return grouped("site", corpus, sites(corpus, Clusters.discountingReplies(corpus.articles(), false)), seed);
    }

    /** Returns the first article of each article's site. Sites that share a cluster are merged. */
    public static int[] sites(Corpus corpus, int[] cluster) {
        Map<String, String> siteOf = new HashMap<>();
        corpus.examples().forEach(row -> siteOf.putIfAbsent(row.article().id(), row.site()));
        Map<String, Integer> firstOfSite = new HashMap<>();
        Clusters sites = new Clusters(cluster.length);
        for (int a = 0; a < cluster.length; a++) {
            sites.join(a, cluster[a]);
            String site = siteOf.getOrDefault(corpus.articles().get(a).id(), "");
            if (!site.isEmpty()) {
                sites.join(a, firstOfSite.merge(site, a, Math::min));
            }
        }
        return sites.first();
    }

    /** Splits standalone texts into stratified folds, keeping near-duplicates together. */
    public static Split byText(Corpus corpus, int folds, long seed) {
        Map<Integer, List<Example>> groups = groups(corpus, Clusters.of(corpus.articles(), true));
        // Stratify by the label of each group's first row.
        Map<String, List<List<Example>>> byLabel = shuffled(groups, seed).stream()
                .collect(Collectors.groupingBy(group -> group.get(0).label(), TreeMap::new, Collectors.toList()));
        return new Split("text", deal(corpus, byLabel.values(), Math.min(folds, groups.size())), groups.size());
    }

    /** Returns the clusters of articles that share text, in corpus order. */
    public static List<List<Article>> nearDuplicates(Corpus corpus) {
        int[] cluster = Clusters.discountingReplies(corpus.articles(), corpus.plain());
        TreeMap<Integer, List<Article>> members = new TreeMap<>();
        for (int a = 0; a < cluster.length; a++) {
            members.computeIfAbsent(cluster[a], first -> new ArrayList<>())
                    .add(corpus.articles().get(a));
        }
        return members.values().stream()
                .filter(own -> own.size() > 1)
                .map(List::copyOf)
                .toList();
    }

    /** Returns the number of folds. */
    public int folds() {
        return parts.size();
    }

    /** Returns the test rows of a fold. */
    public List<Example> test(int fold) {
        return parts.get(fold);
    }

    /** Returns the training rows of a fold: those of all other folds. */
    public List<Example> train(int fold) {
        return IntStream.range(0, parts.size())
                .filter(part -> part != fold)
                .mapToObj(parts::get)
                .flatMap(List::stream)
                .collect(Collectors.toList());
    }

    private static Split grouped(String name, Corpus corpus, int[] groupOf, long seed) {
        Map<Integer, List<Example>> groups = groups(corpus, groupOf);
        List<List<Example>> order = new ArrayList<>(groups.values());
        if (groups.size() > LEAVE_ONE_OUT) {
            // Assigning the largest groups first balances the folds. Ties keep their seeded order.
            order = shuffled(groups, seed);
            order.sort(Comparator.comparingInt((List<Example> group) -> -group.size()));
        }
        return new Split(name, deal(corpus, List.of(order), Math.min(groups.size(), LEAVE_ONE_OUT)), groups.size());
    }

    /**
     * Assigns each group to the fold with the fewest rows of its stratum, breaking ties by total rows.
     *
     * @return the counted rows of each fold, in corpus order; no fold is empty
     */
    private static List<List<Example>> deal(Corpus corpus, Collection<List<List<Example>>> strata, int count) {
        Map<String, Integer> partOf = new HashMap<>();
        int[] total = new int[count];
        for (List<List<Example>> stratum : strata) {
            int[] filled = new int[count];
            for (List<Example> group : stratum) {
                int smallest = 0;
                for (int p = 1; p < count; p++) {
                    if (filled[p] < filled[smallest] || (filled[p] == filled[smallest] && total[p] < total[smallest])) {
                        smallest = p;
                    }
                }
                filled[smallest] += group.size();
                total[smallest] += group.size();
                for (Example example : group) {
                    partOf.put(example.article().id(), smallest);
                }
            }
        }
        Map<Integer, List<Example>> parts = corpus.counted().stream()
                .collect(Collectors.groupingBy(
                        row -> Objects.requireNonNull(partOf.get(row.article().id())),
                        TreeMap::new,
                        Collectors.toList()));
        return List.copyOf(parts.values());
    }

    /** Returns the counted rows of each group, in corpus order. */
    private static Map<Integer, List<Example>> groups(Corpus corpus, int[] groupOf) {
        Map<String, Integer> groupOfId = Clusters.byId(corpus.articles(), groupOf);
        Map<Integer, List<Example>> groups = new LinkedHashMap<>();
        for (Example example : corpus.counted()) {
            Integer group = groupOfId.get(example.article().id());
            if (group == null) {
                throw new IllegalArgumentException(
                        "article " + example.article().id() + " is not in the corpus");
            }
            groups.computeIfAbsent(group, first -> new ArrayList<>()).add(example);
        }
        return groups;
    }

    private static List<List<Example>> shuffled(Map<Integer, List<Example>> groups, long seed) {
        List<List<Example>> order = List.copyOf(groups.values());
        return IntStream.range(0, order.size())
                .boxed()
                .sorted(Comparator.comparingLong(i -> Shingles.mix(seed * 0x9E3779B97F4A7C15L + i + 1)))
                .map(order::get)
                .collect(Collectors.toCollection(ArrayList::new));
    }
}
