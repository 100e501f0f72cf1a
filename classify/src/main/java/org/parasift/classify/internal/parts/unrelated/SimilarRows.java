package org.parasift.classify.internal.parts.unrelated;

import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Finds the row with the highest Jaccard similarity to a text, in a time that does not grow with the number of rows. Rows and
 * texts are {@link WordPairs} in ascending order. A copy is always found. Other candidates are the rows that share most of the text's
 * rarest features, because a frequent feature says little about which row is closest. Immutable and thread-safe.
 */
final class SimilarRows {
    /** The most entries of the index that are read for a text. */
    private static final int MOST_ENTRIES = 1024;

    /** The most rows that are compared with a text. */
    private static final int MOST_CANDIDATES = 32;

    private final List<int[]> rows;
    private final double minSimilarity;
    private final Map<IntBuffer, Integer> copies = new HashMap<>();

    /** The rows that have feature f are the entries of {@link #index} from {@code starts[f]} to {@code starts[f + 1]}. */
    private final int[] starts;

    private final int[] index;

    /**
     * The entries of the index that were read for a text.
     *
     * @param rows has a row once for each of the text's rarest features that it has
     * @param unread the number of the text's other features, which any row may have
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Entries(int[] rows, int unread) {
        Entries only(IntPredicate wanted) {
            int[] selected = new int[rows.length];
            int size = 0;
            for (int row : rows) {
                selected[size] = row;
                size += wanted.test(row) ? 1 : 0;
            }
            return new Entries(Arrays.copyOf(selected, size), unread);
        }
    }

    /** Indexes rows for texts whose similarity to one exceeds a minimum. In a tie, the earlier row is found. */
    SimilarRows(List<int[]> rows, double minSimilarity) {
        this.rows = rows;
        this.minSimilarity = minSimilarity;
        this.starts = new int[rows.isEmpty() ? 0 : WordPairs.ROWS + 1];
        int[] originals = new int[rows.size()];
        for (int row = 0; row < rows.size(); row++) {
            if (copies.putIfAbsent(IntBuffer.wrap(rows.get(row)), row) == null) {
                originals[copies.size() - 1] = row;
                for (int feature : rows.get(row)) {
                    starts[feature]++;
                }
            }
        }
        // Each start is first set to the end of its range, which is then filled backwards.
        int entries = 0;
        for (int feature = 0; feature < starts.length; feature++) {
            entries += starts[feature];
            starts[feature] = entries;
        }
        this.index = new int[entries];
        for (int i = copies.size() - 1; i >= 0; i--) {
            for (int feature : rows.get(originals[i])) {
                index[--starts[feature]] = originals[i];
            }
        }
    }

    /** Returns the index of the closest row if it exceeds the minimum similarity and is wanted, or else -1. */
    int closest(int[] text, IntPredicate wanted) {
        if (rows.isEmpty() || text.length == 0) {
            return -1;
        }
        Integer copy = copies.get(IntBuffer.wrap(text));
        if (copy != null) {
            return wanted.test(copy) ? copy : -1;
        }
        Entries entries = entriesOfRarestFeatures(text);
        // Few texts resemble a wanted row, and only those are compared with the other rows.
        int closest = closest(text, entries.only(wanted)) < 0 ? -1 : closest(text, entries);
        return closest >= 0 && wanted.test(closest) ? closest : -1;
    }

    private Entries entriesOfRarestFeatures(int[] text) {
        long[] bySize = new long[text.length];
        int known = 0;
        for (int feature : text) {
            int size = starts[feature + 1] - starts[feature];
            bySize[known] = pair(size, feature);
            known += size > 0 ? 1 : 0;
        }
        Arrays.sort(bySize, 0, known);
        // A row that has only the remaining features cannot exceed the minimum.
        int rarest = known - (int) (minSimilarity * text.length);
        int size = 0;
        for (int i = 0; i < rarest && size < MOST_ENTRIES; i++) {
            size += first(bySize[i]);
        }
        int[] entries = new int[Math.min(size, MOST_ENTRIES)];
        int unread = known;
        for (int i = 0, filled = 0; filled < entries.length; i++) {
            int taken = Math.min(first(bySize[i]), entries.length - filled);
            System.arraycopy(index, starts[(int) bySize[i]], entries, filled, taken);
            filled += taken;
            unread -= taken == first(bySize[i]) ? 1 : 0;
        }
        return new Entries(entries, unread);
    }

    private int closest(int[] text, Entries entries) {
        int closest = -1;
        double highest = minSimilarity;
        for (long candidate : mostFrequent(entries.rows)) {
            int[] row = rows.get(first(candidate));
            int mostCommon = Math.min((int) candidate + entries.unread, Math.min(row.length, text.length));
            double similarity = jaccard(mostCommon, row, text) > highest ? similarity(row, text) : 0;
            if (similarity > highest) {
                highest = similarity;
                closest = first(candidate);
            }
        }
        return closest;
    }

    /** Returns the rows that are listed most often, in ascending order, each paired with its count. */
    private static long[] mostFrequent(int[] entries) {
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
        long[] candidates = new long[Math.min(distinct, MOST_CANDIDATES)];
        for (int i = 0; i < candidates.length; i++) {
            candidates[i] = pair((int) byCount[i], MOST_ENTRIES - first(byCount[i]));
        }
        Arrays.sort(candidates);
        return candidates;
    }

    /** Packs two numbers so that they sort by the first. A cast to {@code int} gives the second. */
    private static long pair(int first, int second) {
        return (long) first << Integer.SIZE | second;
    }

    private static int first(long pair) {
        return (int) (pair >>> Integer.SIZE);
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
        return jaccard(common, a, b);
    }

    private static double jaccard(int common, int[] a, int[] b) {
        return (double) common / (a.length + b.length - common);
    }
}
