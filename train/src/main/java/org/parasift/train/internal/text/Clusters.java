package org.parasift.train.internal.text;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.text.Article;

/**
 * Finds near-duplicate articles. Two articles are joined if they share at least {@value #SHARED} shingles, which is a
 * run of 19 words or two sentences of ten. Two standalone texts are joined if they share half of the shorter one.
 *
 * <p>Shingles that appear in more than {@value #COMMON} articles are boilerplate, stock phrases or syndicated stories.
 * They join two articles only if these share half of the longer one, and each article is compared with only the next
 * {@value #NEXT} that have the shingle, which keeps the time linear.
 *
 * <p>All shingles are counted rather than sampled with MinHash, which would miss one paragraph shared by two long
 * articles.
 */
public final class Clusters {
    static final int SHARED = 12;
    static final int COMMON = 16;
    static final int NEXT = 4;

    /** The number of articles whose shingles are computed in one parallel batch. */
    private static final int AT_ONCE = 1024;

    /** The low bits of an entry hold the article; the high bits are enough of the hash to tell shingles apart. */
    private static final int ARTICLE_BITS = 24;

    private static final long ARTICLE_MASK = (1L << ARTICLE_BITS) - 1;

    private final int[] parent;

    /** Creates one cluster per article. */
    public Clusters(int articles) {
        if (articles > ARTICLE_MASK) {
            throw new IllegalArgumentException(articles + " articles, at most " + ARTICLE_MASK);
        }
        parent = IntStream.range(0, articles).toArray();
    }

    /**
     * Returns, for each article, the index of the first article in its cluster. The clusters do not depend on the order
     * of the articles. {@code plain} means that they are standalone texts.
     */
    public static int[] of(List<Article> articles, boolean plain) {
        return of(articles, plain, Set.of());
    }

    /**
     * Returns the clusters for folds and sampling units. Short replies such as "Thank you." count like boilerplate here, because
     * unrelated transcripts share many. The training of the built-in model depends on the clusters of {@link #of}.
     */
    public static int[] discountingReplies(List<Article> articles, boolean plain) {
        if (plain) {
            return of(articles, true);
        }
        Set<Long> replies = articles.parallelStream()
                .flatMapToLong(Shingles::ofReplies)
                .mapToObj(shingle -> shingle & ~ARTICLE_MASK)
                .collect(Collectors.toSet());
        return of(articles, false, replies);
    }

    private static int[] of(List<Article> articles, boolean plain, Set<Long> replies) {
        Clusters clusters = new Clusters(articles.size());
        List<Integer> byText = IntStream.range(0, articles.size())
                .boxed()
                .sorted(Comparator.comparing(a -> articles.get(a).text()))
                .toList();
        long[] entries = new long[1024];
        int size = 0;
        int[] shingles = new int[articles.size()];
        Map<Long, Integer> whole = new HashMap<>();
        long[][] some = {};
        for (int place = 0; place < shingles.length; place++) {
            if (place % AT_ONCE == 0) {
                some = byText.subList(place, Math.min(place + AT_ONCE, shingles.length)).parallelStream()
                        .map(a -> Shingles.of(articles.get(a)))
                        .toArray(long[][]::new);
            }
            long[] own = some[place % AT_ONCE];
            shingles[place] = own.length;
            Integer first = whole.putIfAbsent(Shingles.mix(Arrays.hashCode(own) * 31L + own.length), place);
            if (first != null && own.length > 0) {
                clusters.join(byText.get(first), byText.get(place));
                continue;
            }
            if (entries.length - size < own.length) {
                entries = Arrays.copyOf(entries, Math.max(entries.length * 2, size + own.length));
            }
            for (long shingle : own) {
                entries[size++] = (shingle & ~ARTICLE_MASK) | place;
            }
        }
        Arrays.parallelSort(entries, 0, size);
        shared(entries, size, replies).forEach((pair, count) -> {
            int a = (int) (pair >>> 32);
            int b = pair.intValue();
            int enough = plain ? (Math.min(shingles[a], shingles[b]) + 1) / 2 : SHARED;
            if (count.rare >= enough || 2 * (count.rare + count.common) >= Math.max(shingles[a], shingles[b])) {
                clusters.join(byText.get(a), byText.get(b));
            }
        });
        return clusters.first();
    }

    /** Converts one group number per article to a map by article ID. */
    public static Map<String, Integer> byId(List<Article> articles, int[] groups) {
        Map<String, Integer> byId = new HashMap<>();
        for (int a = 0; a < groups.length; a++) {
            byId.put(articles.get(a).id(), groups[a]);
        }
        return byId;
    }

    /** Returns the first article of each article's cluster. */
    public int[] first() {
        return IntStream.range(0, parent.length).map(this::root).toArray();
    }

    /** Counts the shingles that two articles share. */
    private static final class Shared {
        int rare;
        int common;
    }

    /** Counts shared shingles for all pairs with a rare shingle, and for neighbours among the articles with a common one. */
    private static Map<Long, Shared> shared(long[] entries, int size, Set<Long> replies) {
        Map<Long, Shared> shared = new HashMap<>();
        int end;
        for (int start = 0; start < size; start = end) {
            end = start + 1;
            while (end < size && (entries[end] & ~ARTICLE_MASK) == (entries[start] & ~ARTICLE_MASK)) {
                end++;
            }
            boolean common = end - start > COMMON;
            boolean rare = !common && end - start > 1 && !replies.contains(entries[start] & ~ARTICLE_MASK);
            for (int i = start; i < end; i++) {
                int last = common ? Math.min(end, i + 1 + NEXT) : end;
                for (int j = i + 1; j < last; j++) {
                    long pair = (entries[i] & ARTICLE_MASK) << 32 | (entries[j] & ARTICLE_MASK);
                    Shared count = shared.computeIfAbsent(pair, first -> new Shared());
                    count.rare += rare ? 1 : 0;
                    count.common += rare ? 0 : 1;
                }
            }
        }
        return shared;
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
