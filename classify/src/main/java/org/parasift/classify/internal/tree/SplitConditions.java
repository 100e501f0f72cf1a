package org.parasift.classify.internal.tree;

import java.util.Arrays;

/**
 * The conditions of the splits of trees: whether a column is below a threshold. Each has a number, however many splits
 * have it, and is tested for many rows at once, each of them a bit. Immutable.
 */
final class SplitConditions {
    /** The condition that no row meets; nodes that complete a tree have it. */
    static final int NONE_BELOW = 0;

    /** Where the conditions of each column begin; behind those of a column is room for rows that are below none. */
    private final int[] firstCondition;
    /** Of each column the greatest power of two that is not above the number of thresholds; 0 without any. */
    private final int[] halves;
    /** Of each column where its thresholds begin: ascending, filled up with NaN to one less than twice that power. */
    private final int[] firstThreshold;

    private final float[] thresholds;

    /** Those of some trees. */
    SplitConditions(TreeNodes source) {
        float[][] asked = asked(source);
        this.firstCondition = new int[asked.length + 1];
        this.halves = new int[asked.length];
        this.firstThreshold = new int[asked.length];
        firstCondition[0] = NONE_BELOW + 1;
        int size = 0;
        for (int c = 0; c < asked.length; c++) {
            firstCondition[c + 1] = firstCondition[c] + asked[c].length + 1;
            halves[c] = Integer.highestOneBit(asked[c].length);
            firstThreshold[c] = size;
            size += Math.max(0, 2 * halves[c] - 1);
        }
        this.thresholds = new float[size];
        Arrays.fill(thresholds, Float.NaN);
        for (int c = 0; c < asked.length; c++) {
            System.arraycopy(asked[c], 0, thresholds, firstThreshold[c], asked[c].length);
        }
    }

    /** Of each column the thresholds it is compared with. */
    private static float[][] asked(TreeNodes source) {
        int columns = source.columns().size();
        int[] splits = new int[columns];
        for (int node = 0; node < source.size(); node++) {
            if (!source.isLeaf(node)) {
                splits[source.column(node)]++;
            }
        }
        float[][] asked = new float[columns][];
        for (int c = 0; c < columns; c++) {
            asked[c] = new float[splits[c]];
        }
        for (int node = 0; node < source.size(); node++) {
            if (!source.isLeaf(node)) {
                int column = source.column(node);
                asked[column][--splits[column]] = threshold(source, node);
            }
        }
        for (int c = 0; c < columns; c++) {
            asked[c] = ascending(asked[c]);
        }
        return asked;
    }

    /** Numbers in ascending order, each once. */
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

    /** A node's threshold; 0 for -0, which no number tells apart. */
    private static float threshold(TreeNodes source, int node) {
        return source.threshold(node) + 0.0f;
    }

    /** Greater than the number of any condition. */
    int size() {
        return firstCondition[halves.length];
    }

    /** The number of the condition of a split. */
    int number(TreeNodes source, int split) {
        int c = source.column(split);
        int from = firstThreshold[c];
        int to = from + firstCondition[c + 1] - firstCondition[c] - 1;
        return firstCondition[c] + Arrays.binarySearch(thresholds, from, to, threshold(source, split)) - from;
    }

    /**
     * Tests all conditions, column by column, so that all a column needs stays near the processor.
     *
     * @param rows of which the first {@code count} are asked, at most 64
     * @param answers gets for each condition a bit for each row, 1 if below; room for {@link #size}
     * @return false if a number is missing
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
                    rank(c, a, b, d, e, 1L << row, answers);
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
     * Marks the first threshold of a column that a number is below, for four rows side by side, since a binary search waits
     * for each of its steps.
     */
    private void rank(int c, float a, float b, float d, float e, long bit, long[] answers) {
        float[] sorted = thresholds;
        int before = firstThreshold[c] - 1;
        int atA = before;
        int atB = before;
        int atD = before;
        int atE = before;
        for (int half = halves[c]; half > 0; half >>= 1) {
            atA = sorted[atA + half] <= a ? atA + half : atA;
            atB = sorted[atB + half] <= b ? atB + half : atB;
            atD = sorted[atD + half] <= d ? atD + half : atD;
            atE = sorted[atE + half] <= e ? atE + half : atE;
        }
        int condition = firstCondition[c] - before;
        answers[condition + atA] |= bit;
        answers[condition + atB] |= bit << 1;
        answers[condition + atD] |= bit << 2;
        answers[condition + atE] |= bit << 3;
    }
}
