package org.parasift.classify.internal.math.tree;

import java.util.Arrays;

/**
 * Numbers the distinct split conditions of an ensemble, each of which tests whether a column is below a threshold.
 * Conditions are evaluated for many rows at once, with one bit per row. Immutable.
 */
final class SplitConditions {
    /** The condition that no row meets, used by the nodes that pad a tree. */
    static final int NONE_BELOW = 0;

    /** The first condition of each column. An extra slot after each column takes rows below no threshold. */
    private final int[] firstCondition;
    /** The largest power of two not above each column's number of thresholds, or 0 if it has none. */
    private final int[] halves;
    /** The start of each column's thresholds, which are ascending and padded with the greatest int to {@code 2 * half - 1}. */
    private final int[] firstThreshold;

    /** Each threshold's {@linkplain #order order} minus 1, so that a value reaches it if its own order is greater. */
    private final int[] thresholds;

    SplitConditions(TreeNodes source) {
        float[][] byColumn = thresholdsByColumn(source);
        this.firstCondition = new int[byColumn.length + 1];
        this.halves = new int[byColumn.length];
        this.firstThreshold = new int[byColumn.length];
        firstCondition[0] = NONE_BELOW + 1;
        int size = 0;
        for (int c = 0; c < byColumn.length; c++) {
            firstCondition[c + 1] = firstCondition[c] + byColumn[c].length + 1;
            halves[c] = Integer.highestOneBit(byColumn[c].length);
            firstThreshold[c] = size;
            size += Math.max(0, 2 * halves[c] - 1);
        }
        this.thresholds = new int[size];
        Arrays.fill(thresholds, Integer.MAX_VALUE);
        for (int c = 0; c < byColumn.length; c++) {
            for (int i = 0; i < byColumn[c].length; i++) {
                thresholds[firstThreshold[c] + i] = order(byColumn[c][i]) - 1;
            }
        }
    }

    /** Maps floats to ints in the same order. 0 and -0 are equal. */
    static int order(float number) {
        int bits = Float.floatToRawIntBits(number + 0.0f);
        return bits ^ (bits >> 31 & Integer.MAX_VALUE);
    }

    /** Returns the distinct thresholds of each column, in ascending order. */
    private static float[][] thresholdsByColumn(TreeNodes source) {
        int columns = source.columns().size();
        int[] splits = new int[columns];
        for (int node = 0; node < source.size(); node++) {
            if (!source.isLeaf(node)) {
                splits[source.column(node)]++;
            }
        }
        float[][] byColumn = new float[columns][];
        Arrays.setAll(byColumn, c -> new float[splits[c]]);
        for (int node = 0; node < source.size(); node++) {
            if (!source.isLeaf(node)) {
                int column = source.column(node);
                byColumn[column][--splits[column]] = threshold(source, node);
            }
        }
        return Arrays.stream(byColumn).map(SplitConditions::ascending).toArray(float[][]::new);
    }

    /** Sorts values and removes duplicates. */
    private static float[] ascending(float[] numbers) {
        Arrays.sort(numbers);
        int count = 0;
        for (float number : numbers) {
            if (count == 0 || numbers[count - 1] != number) {
                numbers[count++] = number;
            }
        }
        return Arrays.copyOf(numbers, count);
    }

    /** Returns a node's threshold, with -0 replaced by the equivalent 0. */
    private static float threshold(TreeNodes source, int node) {
        return source.threshold(node) + 0.0f;
    }

    /** Returns an exclusive upper bound on the condition numbers. */
    int size() {
        return firstCondition[halves.length];
    }

    /** Returns the number of a split's condition. */
    int number(TreeNodes source, int split) {
        int c = source.column(split);
        int from = firstThreshold[c];
        int to = from + firstCondition[c + 1] - firstCondition[c] - 1;
        return firstCondition[c] + Arrays.binarySearch(thresholds, from, to, order(source.threshold(split)) - 1) - from;
    }

    /**
     * Tests all conditions, one column at a time so that its data stays in the CPU cache.
     *
     * @param count the number of rows to test, at most 64
     * @param answers receives {@link #size} masks with one bit per row, set if the value is below the threshold
     * @return false if a value is missing
     */
    boolean answer(float[][] rows, int count, long[] answers) {
        answers[NONE_BELOW] = 0;
        boolean missing = false;
        int last = count - 1;
        for (int c = 0; c < halves.length; c++) {
            int first = firstCondition[c];
            int end = firstCondition[c + 1];
            if (end - first > 1) {
                Arrays.fill(answers, first, end, 0);
                for (int row = 0; row < count; row += 4) {
                    float a = rows[row][c];
                    float b = rows[Math.min(row + 1, last)][c];
                    float d = rows[Math.min(row + 2, last)][c];
                    float e = rows[Math.min(row + 3, last)][c];
                    rank(c, order(a), order(b), order(d), order(e), 1L << row, answers);
                    missing |= Float.isNaN(a + b + d + e);
                }
                long below = 0;
                for (int condition = first; condition < end; condition++) {
                    below |= answers[condition];
                    answers[condition] = below;
                }
            }
        }
        return !missing;
    }

    /**
     * Marks the first threshold above each of four values. Interleaving hides the latency of binary search. The steps use
     * masks, because only the optimizing compiler would remove their unpredictable branches.
     */
    private void rank(int c, long a, long b, long d, long e, long bit, long[] answers) {
        int[] sorted = thresholds;
        int before = firstThreshold[c] - 1;
        int atA = before;
        int atB = before;
        int atD = before;
        int atE = before;
        for (int half = halves[c]; half > 0; half >>= 1) {
            atA += half & (int) ((sorted[atA + half] - a) >> 63);
            atB += half & (int) ((sorted[atB + half] - b) >> 63);
            atD += half & (int) ((sorted[atD + half] - d) >> 63);
            atE += half & (int) ((sorted[atE + half] - e) >> 63);
        }
        int condition = firstCondition[c] - before;
        answers[condition + atA] |= bit;
        answers[condition + atB] |= bit << 1;
        answers[condition + atD] |= bit << 2;
        answers[condition + atE] |= bit << 3;
    }
}
