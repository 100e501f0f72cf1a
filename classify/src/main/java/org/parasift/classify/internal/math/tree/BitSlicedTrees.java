package org.parasift.classify.internal.math.tree;

import static org.parasift.classify.internal.math.tree.CompleteTrees.DEPTH;
import static org.parasift.classify.internal.math.tree.CompleteTrees.LEAVES;

import java.util.BitSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Scores up to {@value #ROWS} rows at once by bit slicing, with one bit of a long per row. Each distinct condition is
 * tested once for all rows. A few bitwise operations per tree then give five longs that encode every row's path to its
 * leaf, and only the leaf values are added row by row. Batches of fewer than {@value #MIN_BATCH} rows are scored
 * individually.
 */
public final class BitSlicedTrees {
    public static final int ROWS = 64;

    /** Smaller batches are faster row by row. */
    private static final int MIN_BATCH = 5;

    private static final int LEAF = LEAVES - 1;

    /** The number of trees processed together, so that their paths and leaves stay in the CPU cache. */
    private static final int TREE_BATCH = 32;

    /** Spreads the eight bits of an index over the eight bytes of a long. */
    private static final long[] SPREAD = new long[256];

    static {
        for (int bits = 0; bits < SPREAD.length; bits++) {
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                SPREAD[bits] |= (long) (bits >> bit & 1) << (Byte.SIZE * bit);
            }
        }
    }

    private final SplitConditions conditions;
    private final CompleteTrees trees;
    /** The distinct conditions that each output's trees use. */
    private final int[][] outputConditions;

    private BitSlicedTrees(SplitConditions conditions, CompleteTrees trees) {
        this.conditions = conditions;
        this.trees = trees;
        this.outputConditions = new int[trees.ends.length][];
        int from = 0;
        for (int output = 0; output < outputConditions.length; output++) {
            BitSet distinct = new BitSet(conditions.size());
            for (int at = LEAVES * from; at < LEAVES * trees.ends[output]; at++) {
                distinct.set(trees.conditions[at]);
            }
            outputConditions[output] = distinct.stream().toArray();
            from = trees.ends[output];
        }
    }

    /** Converts trees to this form, or returns null if they are too deep or have too many conditions. */
    public static @Nullable BitSlicedTrees of(TreeNodes source) {
        if (IntStream.range(0, source.trees()).anyMatch(tree -> source.depth(tree) > DEPTH)) {
            return null;
        }
        SplitConditions conditions = new SplitConditions(source);
        return conditions.size() > Character.MAX_VALUE
                ? null
                : new BitSlicedTrees(conditions, new CompleteTrees(source, conditions));
    }

    /** Reusable buffers for scoring. Not thread-safe. */
    public static final class Scratch {
        private final long[] keys;
        private long[] answers = new long[0];
        private final long[] steps = new long[DEPTH * TREE_BATCH];

        public Scratch(int columns) {
            keys = new long[columns];
        }
    }

    /**
     * Adds the values of the trees to the scores.
     *
     * @param count the number of rows to score, at most {@value #ROWS}
     * @param into one score per output, row by row, with space for {@value #ROWS} rows
     * @return false if a value is missing, which leaves {@code into} undefined
     */
    public boolean add(float[][] rows, int count, Scratch scratch, double[] into) {
        if (count >= MIN_BATCH) {
            return addMany(rows, count, scratch, into);
        }
        boolean complete = true;
        for (int row = 0; row < count && complete; row++) {
            complete = trees.add(rows[row], scratch.keys, into, row * outputConditions.length);
        }
        return complete;
    }

    /** Scores one row, as {@link CompleteTrees#add} does. */
    public boolean add(float[] row, long[] rowKeys, double[] into, int at) {
        return trees.add(row, rowKeys, into, at);
    }

    private boolean addMany(float[][] rows, int count, Scratch scratch, double[] into) {
        if (scratch.answers.length < conditions.size()) {
            scratch.answers = new long[conditions.size()];
        }
        if (!conditions.answer(rows, count, scratch.answers)) {
            return false;
        }
        CompleteTrees.keys(rows[0], scratch.keys);
        int[] ends = trees.ends;
        int tree = 0;
        for (int output = 0; output < ends.length; output++) {
            if (same(outputConditions[output], count, scratch.answers)) {
                double sum = trees.sum(tree, ends[output], scratch.keys);
                for (int row = 0; row < count; row++) {
                    into[row * ends.length + output] += sum;
                }
                tree = ends[output];
            }
            while (tree < ends[output]) {
                int together = Math.min(TREE_BATCH, ends[output] - tree);
                follow(tree, together, scratch.answers, scratch.steps);
                for (int row = 0; row < count; row += Byte.SIZE) {
                    sum(tree, together, scratch.steps, row, into, row * ends.length + output);
                }
                tree += together;
            }
        }
        return true;
    }

    /** Tests whether all rows agree on the conditions, as they do for trees that use only article features. */
    private static boolean same(int[] some, int count, long[] answers) {
        long all = -1L >>> (ROWS - count);
        for (int condition : some) {
            long answer = answers[condition] & all;
            if (answer != 0 && answer != all) {
                return false;
            }
        }
        return true;
    }

    /** Computes every row's branch at each level of the trees. A set bit means below the threshold. */
    private void follow(int first, int count, long[] answers, long[] steps) {
        char[] q = trees.conditions;
        int step = 0;
        for (int at = LEAVES * first; at < LEAVES * (first + count); at += LEAVES) {
            long s0 = answers[q[at + 1]];
            long s1 = either(s0, answers[q[at + 3]], answers[q[at + 2]]);
            long s2Other = either(s1, answers[q[at + 5]], answers[q[at + 4]]);
            long s2Below = either(s1, answers[q[at + 7]], answers[q[at + 6]]);
            long s2 = either(s0, s2Below, s2Other);
            long s3Other = four(answers, q, at + 8, s1, s2);
            long s3Below = four(answers, q, at + 12, s1, s2);
            long s3 = either(s0, s3Below, s3Other);
            long s4Other = either(s1, four(answers, q, at + 20, s2, s3), four(answers, q, at + 16, s2, s3));
            long s4Below = either(s1, four(answers, q, at + 28, s2, s3), four(answers, q, at + 24, s2, s3));
            steps[step++] = s0;
            steps[step++] = s1;
            steps[step++] = s2;
            steps[step++] = s3;
            steps[step++] = either(s0, s4Below, s4Other);
        }
    }

    /** Selects, for each row, the result at the one of four nodes that its two branches lead to. */
    private static long four(long[] answers, char[] q, int at, long step, long next) {
        long other = either(next, answers[q[at + 1]], answers[q[at]]);
        long below = either(next, answers[q[at + 3]], answers[q[at + 2]]);
        return either(step, below, other);
    }

    /** Selects the bits of {@code one} where the mask is set, and those of {@code other} elsewhere. */
    private static long either(long where, long one, long other) {
        return other ^ (where & (one ^ other));
    }

    /** Adds the leaf values of eight rows. The sums are exact in any order; see {@link TreeNodes}. */
    private void sum(int first, int count, long[] steps, int row, double[] into, int at) {
        double[] values = trees.leaves;
        double a = 0;
        double b = 0;
        double c = 0;
        double d = 0;
        double e = 0;
        double f = 0;
        double g = 0;
        double h = 0;
        int step = 0;
        for (int leaf = LEAVES * first; leaf < LEAVES * (first + count); leaf += LEAVES) {
            long eight = SPREAD[(int) (steps[step] >>> row) & 0xFF] << 4
                    | SPREAD[(int) (steps[step + 1] >>> row) & 0xFF] << 3
                    | SPREAD[(int) (steps[step + 2] >>> row) & 0xFF] << 2
                    | SPREAD[(int) (steps[step + 3] >>> row) & 0xFF] << 1
                    | SPREAD[(int) (steps[step + 4] >>> row) & 0xFF];
            step += DEPTH;
            int low = (int) eight;
            int high = (int) (eight >>> 32);
            a += values[leaf + (low & LEAF)];
            b += values[leaf + (low >>> 8 & LEAF)];
            c += values[leaf + (low >>> 16 & LEAF)];
            d += values[leaf + (low >>> 24)];
            e += values[leaf + (high & LEAF)];
            f += values[leaf + (high >>> 8 & LEAF)];
            g += values[leaf + (high >>> 16 & LEAF)];
            h += values[leaf + (high >>> 24)];
        }
        int outputs = outputConditions.length;
        into[at] += a;
        into[at + outputs] += b;
        into[at + 2 * outputs] += c;
        into[at + 3 * outputs] += d;
        into[at + 4 * outputs] += e;
        into[at + 5 * outputs] += f;
        into[at + 6 * outputs] += g;
        into[at + 7 * outputs] += h;
    }
}
