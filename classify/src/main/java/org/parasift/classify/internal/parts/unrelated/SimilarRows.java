package org.parasift.classify.internal.parts.unrelated;

import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the row with the highest Jaccard similarity to a text, in a time that does not grow with the number of rows. Rows and
 * texts are features in ascending order. A copy is always found. Other candidates are the rows that share most of the text's
 * rarest features, because a frequent feature says little about which row is closest. Immutable and thread-safe.
 */
final class SimilarRows {
    /** The most entries of the index that are read for a text. */
    private static final int MOST_ENTRIES = 1024;

    /** The most rows that are compared with a text. */
    private static final int MOST_CANDIDATES = 32;

    private final List<int[]> rows;
    private final double minSimilarity;
    private final BitSet features = new BitSet();
    private final Map<Integer, int[]> rowsByFeature = new HashMap<>();
    private final Map<IntBuffer, Integer> copies = new HashMap<>();

    /** Indexes rows for texts whose similarity to one exceeds a minimum. In a tie, the earlier row is found. */
    SimilarRows(List<int[]> rows, double minSimilarity) {
        this.rows = rows;
        this.minSimilarity = minSimilarity;
        Map<Integer, List<Integer>> lists = new HashMap<>();
        for (int row = 0; row < rows.size(); row++) {
            if (copies.putIfAbsent(IntBuffer.wrap(rows.get(row)), row) == null) {
                for (int feature : rows.get(row)) {
                    features.set(feature);
                    lists.computeIfAbsent(feature, any -> new ArrayList<>()).add(row);
                }
            }
        }
        lists.forEach((feature, own) -> rowsByFeature.put(
                feature, own.stream().mapToInt(Integer::intValue).toArray()));
    }

    /** Returns whether any row has a feature. */
    boolean has(int feature) {
        return features.get(feature);
    }

    /** Returns the index of the closest row, or -1 if none exceeds the minimum similarity. */
    int closest(int[] text) {
        Integer copy = copies.get(IntBuffer.wrap(text));
        if (copy != null && text.length > 0) {
            return copy;
        }
        int closest = -1;
        double highest = minSimilarity;
        for (int row : mostFrequent(rowsOfRarestFeatures(text))) {
            double similarity = similarity(rows.get(row), text);
            if (similarity > highest) {
                highest = similarity;
                closest = row;
            }
        }
        return closest;
    }

    /** Lists a row once for each of the text's rarest features that it has. */
    private int[] rowsOfRarestFeatures(int[] text) {
        int[][] lists = new int[text.length][];
        long[] bySize = new long[text.length];
        int known = 0;
        for (int feature : text) {
            int[] own = rowsByFeature.get(feature);
            if (own != null) {
                lists[known] = own;
                bySize[known] = pair(own.length, known);
                known++;
            }
        }
        Arrays.sort(bySize, 0, known);
        // A row that has only the remaining features cannot exceed the minimum.
        int rarest = known - (int) (minSimilarity * text.length);
        int[] entries = new int[MOST_ENTRIES];
        int size = 0;
        for (int i = 0; i < rarest; i++) {
            int[] own = lists[(int) bySize[i]];
            int taken = Math.min(own.length, MOST_ENTRIES - size);
            System.arraycopy(own, 0, entries, size, taken);
            size += taken;
        }
        return Arrays.copyOf(entries, size);
    }

    /** Returns the rows that are listed most often, in ascending order. */
    private static int[] mostFrequent(int[] entries) {
        Arrays.sort(entries);
        long[] byCount = new long[entries.length];
        int distinct = 0;
        int start = 0;
        for (int end = 1; end <= entries.length; end++) {
            if (end == entries.length || entries[end] != entries[start]) {
                byCount[distinct++] = pair(MOST_ENTRIES - (end - start), entries[start]);
                start = end;
            }
        }
        Arrays.sort(byCount, 0, distinct);
        int[] candidates = new int[Math.min(distinct, MOST_CANDIDATES)];
        Arrays.setAll(candidates, i -> (int) byCount[i]);
        Arrays.sort(candidates);
        return candidates;
    }

    /** Packs two numbers so that they sort by the first. A cast to {@code int} gives the second. */
    private static long pair(int first, int second) {
        return (long) first << Integer.SIZE | second;
    }

    /** Returns the Jaccard similarity of two sets of features, of which at least one is not empty. */
    static double similarity(int[] a, int[] b) {
        int common = 0;
        int i = 0;
        int j = 0;
        while (i < a.length && j < b.length) {
            int order = Integer.compare(a[i], b[j]);
            common += order == 0 ? 1 : 0;
            i += order <= 0 ? 1 : 0;
            j += order >= 0 ? 1 : 0;
        }
        return (double) common / (a.length + b.length - common);
    }
}
