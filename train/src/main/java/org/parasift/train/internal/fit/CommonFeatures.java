package org.parasift.train.internal.fit;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.parasift.features.internal.vectors.Subwords;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.text.Hashes;

/**
 * Finds the features that a model may store: those of at least three texts, and the single words of the pretrained vectors'
 * public vocabulary. Any other would quote the training data, because a key can be decoded, and a sentence can be put together
 * from its word pairs. An article counts as one text, and so do the copies of a text, and texts that share an id. Owned by one thread.
 */
public final class CommonFeatures {

    private static final int COMMON = -1;

    /** The text of each row, counted from 1, or 0 for a copy of an earlier text. */
    private final int[] textOfRow;

    // By feature: the first two texts that have it, or 0. A third one sets the second to COMMON.
    private int[] first = new int[1 << 12];
    private int[] second = new int[1 << 12];

    /** Prepares to count the features of rows, which are grouped by article. */
    CommonFeatures(List<Example> rows) {
        long[] hashes = IntStream.range(0, rows.size())
                .parallel()
                .mapToLong(row -> beginsArticle(rows, row)
                        ? Hashes.ofText(rows.get(row).article().text())
                        : 0)
                .toArray();
        Set<Long> seen = new HashSet<>();
        Map<String, Integer> textOfGroup = new HashMap<>();
        textOfRow = new int[rows.size()];
        for (int row = 0; row < textOfRow.length; row++) {
            String group = rows.get(row).metadata().group();
            if (!beginsArticle(rows, row)) {
                textOfRow[row] = textOfRow[row - 1];
            } else if (seen.add(hashes[row])) {
                textOfRow[row] = group.isEmpty() ? seen.size() : textOfGroup.computeIfAbsent(group, _ -> seen.size());
            }
        }
    }

    /**
     * Returns a thread-safe test of whether a model of some rows may store a feature key.
     *
     * @param rows the training rows, grouped by article
     * @param keys gives the feature keys of the row with an index; it is called in ascending order
     */
    public static LongPredicate in(List<Example> rows, IntFunction<LongStream> keys) {
        CommonFeatures counts = new CommonFeatures(rows);
        KeyNumbers numbers = new KeyNumbers();
        for (int row = 0; row < rows.size(); row++) {
            int own = row;
            keys.apply(row).forEach(key -> counts.add(own, numbers.number(key)));
        }
        long[] all = numbers.keys();
        long[] sorted = IntStream.range(0, all.length)
                .filter(counts.mayStore(all))
                .mapToLong(feature -> all[feature])
                .sorted()
                .toArray();

        return key -> Arrays.binarySearch(sorted, key) >= 0;
    }

    /** Starts to load the public vocabulary, so that it is ready when the data has been read. */
    public static void preload() {
        // Unlike execute, submit prints no stack trace. Training meets the same failure and reports it.
        var _ = ForkJoinPool.commonPool().submit(() -> VectorTable.builtIn());
    }

    private static boolean beginsArticle(List<Example> rows, int row) {
        return row == 0 || !rows.get(row).article().equals(rows.get(row - 1).article());
    }

    /** Counts a feature of a row, in any order of rows. Features are numbered from 0 as they come. */
    void add(int row, int feature) {
        if (feature >= first.length) {
            first = Arrays.copyOf(first, 2 * feature);
            second = Arrays.copyOf(second, 2 * feature);
        }
        int text = textOfRow[row];
        if (first[feature] == 0) {
            first[feature] = text;
        } else if (text != 0 && text != first[feature] && text != second[feature]) {
            second[feature] = second[feature] == 0 ? text : COMMON;
        }
    }

    /** Returns a thread-safe test of the number of a feature that was counted, given the key of each. */
    IntPredicate mayStore(long[] keys) {
        Subwords publicWords = VectorTable.builtIn().subwords();
        return feature -> second[feature] == COMMON || publicWords.hasWord(keys[feature]);
    }
}
