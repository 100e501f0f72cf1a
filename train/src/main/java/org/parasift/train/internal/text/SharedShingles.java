package org.parasift.train.internal.text;

import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.LongStream;

/**
 * Counts the shingles that pairs of articles share. All articles with a rare shingle form pairs. For a shingle of more than
 * {@value #COMMON} articles, each forms a pair with only the next {@value #NEXT}, which keeps the time linear.
 */
final class SharedShingles {
    static final int COMMON = 16;
    static final int NEXT = 4;

    /** The low bits of an entry hold the article; the high bits are enough of the hash to tell shingles apart. */
    private static final int ARTICLE_BITS = 24;

    static final int MAX_ARTICLES = (1 << ARTICLE_BITS) - 1;

    private static final long ARTICLE_MASK = MAX_ARTICLES;
    private static final int NONE = -1;

    /** One entry per shingle and article, sorted. */
    private final long[] entries;

    /** For each entry, how many of the following ones it forms a pair with. */
    private final byte[] partners;

    /** The entries with partners whose shingle is common or discounted. */
    private final BitSet isCommon = new BitSet();

    /** The last entry with partners of each article, from which {@link #previous} leads to its others. */
    private final int[] last;

    private final int[] previous;

    /** Receives two articles, of which the first has the lower index, and the numbers of shingles that they share. */
    interface PairConsumer {
        void accept(int first, int second, int rare, int common);
    }

    /** Indexes the distinct shingles of each article. The {@code discounted} ones never count as rare. */
    SharedShingles(long[][] shingles, LongStream discounted) {
        entries = entries(shingles);
        HashSort.sort(entries);
        partners = new byte[entries.length];
        previous = new int[entries.length];
        last = new int[shingles.length];
        Arrays.fill(last, NONE);
        long[] neverRare = discounted.map(SharedShingles::shingle).toArray();
        HashSort.sort(neverRare);
        int start = 0;
        for (int end = 1; end <= entries.length; end++) {
            if (end == entries.length || shingle(entries[end]) != shingle(entries[start])) {
                if (end - start > 1) {
                    pair(start, end, Arrays.binarySearch(neverRare, shingle(entries[start])) >= 0);
                }
                start = end;
            }
        }
    }

    private static long[] entries(long[][] shingles) {
        long[] entries = new long
                [Math.toIntExact(
                        Arrays.stream(shingles).mapToLong(own -> own.length).sum())];
        int size = 0;
        for (int article = 0; article < shingles.length; article++) {
            for (long shingle : shingles[article]) {
                entries[size++] = shingle(shingle) | article;
            }
        }
        return entries;
    }

    /** Pairs the entries of one shingle. */
    private void pair(int start, int end, boolean isDiscounted) {
        boolean common = end - start > COMMON;
        if (common || isDiscounted) {
            isCommon.set(start, end);
        }
        for (int entry = start; entry < end - 1; entry++) {
            partners[entry] = (byte) Math.min(end - 1 - entry, common ? NEXT : COMMON);
            previous[entry] = last[article(entry)];
            last[article(entry)] = entry;
        }
    }

    /** Passes on each pair once. */
    void forEachPair(PairConsumer consumer) {
        int[] rare = new int[last.length];
        int[] common = new int[last.length];
        int[] others = new int[last.length];
        for (int first = 0; first < last.length; first++) {
            int found = count(first, rare, common, others);
            for (int i = 0; i < found; i++) {
                int second = others[i];
                consumer.accept(first, second, rare[second], common[second]);
                rare[second] = 0;
                common[second] = 0;
            }
        }
    }

    /** Counts what an article shares with each later one. Lists those in {@code others}, and returns their number. */
    private int count(int article, int[] rare, int[] common, int[] others) {
        int found = 0;
        for (int entry = last[article]; entry != NONE; entry = previous[entry]) {
            int[] counts = isCommon.get(entry) ? common : rare;
            for (int partner = entry + 1; partner <= entry + partners[entry]; partner++) {
                int other = article(partner);
                if (rare[other] == 0 && common[other] == 0) {
                    others[found++] = other;
                }
                counts[other]++;
            }
        }
        return found;
    }

    private static long shingle(long entry) {
        return entry & ~ARTICLE_MASK;
    }

    private int article(int entry) {
        return (int) (entries[entry] & ARTICLE_MASK);
    }
}
