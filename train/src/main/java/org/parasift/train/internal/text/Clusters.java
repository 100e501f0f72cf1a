package org.parasift.train.internal.text;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.parasift.text.Article;

/**
 * Finds near-duplicate articles. Two articles are joined if they share at least {@value #SHARED} shingles, which is a
 * run of 19 words or two sentences of ten. Two standalone texts are joined if they share half of the shorter one.
 *
 * <p>Shingles that appear in more than {@value SharedShingles#COMMON} articles are boilerplate, stock phrases or syndicated
 * stories. They join two articles only if these share half of the longer one.
 *
 * <p>All shingles are counted rather than sampled with MinHash, which would miss one paragraph shared by two long
 * articles.
 */
public final class Clusters {
    static final int SHARED = 12;

    private final int[] parent;

    /** Creates one cluster per article. */
    public Clusters(int articles) {
        if (articles > SharedShingles.MAX_ARTICLES) {
            throw new IllegalArgumentException(articles + " articles, at most " + SharedShingles.MAX_ARTICLES);
        }
        parent = IntStream.range(0, articles).toArray();
    }

    /**
     * Returns, for each article, the index of the first article in its cluster. The clusters do not depend on the order
     * of the articles. {@code plain} means that they are standalone texts.
     */
    public static int[] of(List<Article> articles, boolean plain) {
        return of(articles, plain, LongStream.empty());
    }

    /**
     * Returns the clusters for folds and sampling units. Short replies such as "Thank you." count like boilerplate here, because
     * unrelated transcripts share many. The training of the built-in model depends on the clusters of {@link #of}.
     */
    public static int[] discountingReplies(List<Article> articles, boolean plain) {
        if (plain) {
            return of(articles, true);
        }
        return of(articles, false, articles.parallelStream().flatMapToLong(Shingles::ofReplies));
    }

    private static int[] of(List<Article> articles, boolean plain, LongStream replies) {
        Clusters clusters = new Clusters(articles.size());
        // Neighbours are those in the order of the texts, so that the order of the articles does not matter.
        int[] byText = orderByText(articles);
        long[][] shingles = Arrays.stream(byText)
                .parallel()
                .mapToObj(a -> Shingles.of(articles.get(a)))
                .toArray(long[][]::new);
        int[] size = Arrays.stream(shingles).mapToInt(own -> own.length).toArray();
        clusters.joinCopies(shingles, byText);
        new SharedShingles(shingles, replies).forEachPair((a, b, rare, common) -> {
            int enough = plain ? (Math.min(size[a], size[b]) + 1) / 2 : SHARED;
            if (rare >= enough || 2 * (rare + common) >= Math.max(size[a], size[b])) {
                clusters.join(byText[a], byText[b]);
            }
        });
        return clusters.first();
    }

    private static int[] orderByText(List<Article> articles) {
        String[] texts = articles.stream().map(Article::text).toArray(String[]::new);
        Integer[] order = new Integer[texts.length];
        Arrays.setAll(order, a -> a);
        Arrays.sort(order, (a, b) -> texts[a].compareTo(texts[b]));
        return Arrays.stream(order).mapToInt(a -> a).toArray();
    }

    /** Joins the articles with the same shingles. Only the first keeps them, so that copies do not make a shingle common. */
    private void joinCopies(long[][] shingles, int[] articleAt) {
        Map<Long, Integer> firstWith = HashMap.newHashMap(shingles.length);
        for (int place = 0; place < shingles.length; place++) {
            long[] own = shingles[place];
            Integer first = firstWith.putIfAbsent(Arrays.hashCode(own) * 31L + own.length, place);
            if (first != null && own.length > 0) {
                join(articleAt[first], articleAt[place]);
                shingles[place] = new long[0];
            }
        }
    }

    /** Converts one group number per article to a map by article ID. */
    public static Map<String, Integer> byId(List<Article> articles, int[] groups) {
        Map<String, Integer> byId = HashMap.newHashMap(groups.length);
        for (int a = 0; a < groups.length; a++) {
            byId.put(articles.get(a).id(), groups[a]);
        }
        return byId;
    }

    /** Returns the first article of each article's cluster. */
    public int[] first() {
        return IntStream.range(0, parent.length).map(this::root).toArray();
    }

    private int root(int article) {
        int root = article;
        while (parent[root] != root) {
            parent[root] = parent[parent[root]];
            root = parent[root];
        }
        return root;
    }

    /** The smaller index becomes the root, so the outcome does not depend on the order of the pairs. */
    public void join(int a, int b) {
        int rootA = root(a);
        int rootB = root(b);
        parent[Math.max(rootA, rootB)] = Math.min(rootA, rootB);
    }
}
