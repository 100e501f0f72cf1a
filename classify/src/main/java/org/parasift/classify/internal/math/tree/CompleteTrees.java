package org.parasift.classify.internal.math.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Stores trees as complete binary trees of {@value #DEPTH} levels, so that scoring needs no branches. Shallow trees of
 * the same output are merged: two of depth 2 become one of depth 4. This class scores single rows, and {@link
 * BitSlicedTrees} scores batches. Immutable.
 */
final class CompleteTrees {
    static final int DEPTH = 5;
    static final int LEAVES = 1 << DEPTH;

    /** The number of trees traversed together, because each step of one traversal waits for the previous step. */
    private static final int INTERLEAVED = 4;

    private static final int COLUMN_BITS = 16;
    private static final int COLUMN = (1 << COLUMN_BITS) - 1;

    /** A {@link #key} that no value is below. */
    private static final long BELOW_ALL = (long) Integer.MIN_VALUE << COLUMN_BITS;

    /** Indexed by {@code LEAVES * tree + i}. The root is 1, and node i leads to 2i + 1 if below, else to 2i. */
    final char[] conditions;
    /** The threshold and column of each condition as a {@link #key}, for scoring single rows. */
    private final long[] keys;
    /** The leaf at node i of tree t is at {@code LEAVES * t + i - LEAVES}. */
    final double[] leaves;
    /** The end of each output's trees, which are contiguous and padded to a multiple of four. */
    final int[] ends;

    CompleteTrees(TreeNodes source, SplitConditions asked) {
        this.ends = new int[source.outputs()];
        List<List<int[]>> joined = new ArrayList<>();
        int trees = 0;
        for (int output = 0; output < ends.length; output++) {
            joined.add(joined(source, output));
            trees += (joined.get(output).size() + INTERLEAVED - 1) / INTERLEAVED * INTERLEAVED;
            ends[output] = trees;
        }
        this.conditions = new char[LEAVES * trees];
        this.keys = new long[LEAVES * trees];
        Arrays.fill(keys, BELOW_ALL);
        this.leaves = new double[LEAVES * trees];
        int from = 0;
        for (int output = 0; output < ends.length; output++) {
            int at = LEAVES * from;
            for (int[] parts : joined.get(output)) {
                copy(source, asked, parts, 0, source.root(parts[0]), at, 1, 0);
                at += LEAVES;
            }
            from = ends[output];
        }
    }

    /** Groups consecutive trees of an output that fit into one complete tree. */
    private static List<int[]> joined(TreeNodes source, int output) {
        List<int[]> joined = new ArrayList<>();
        int left = 0;
        for (int tree = 0; tree < source.trees(); tree++) {
            if (source.output(tree) == output) {
                int depth = Math.max(1, source.depth(tree)); // limits the number of single-leaf trees in a group
                int last = joined.size() - 1;
                if (last >= 0 && depth <= left) {
                    int[] parts = Arrays.copyOf(joined.get(last), joined.get(last).length + 1);
                    parts[parts.length - 1] = tree;
                    joined.set(last, parts);
                } else {
                    joined.add(new int[] {tree});
                    left = DEPTH;
                }
                left -= depth;
            }
        }
        return joined;
    }

    private void copy(
            TreeNodes source, SplitConditions asked, int[] parts, int part, int node, int at, int place, double sum) {
        boolean leaf = source.isLeaf(node);
        if (leaf && part + 1 < parts.length) {
            int next = source.root(parts[part + 1]);
            copy(source, asked, parts, part + 1, next, at, place, sum + source.value(node));
        } else if (place >= LEAVES) {
            leaves[at + place - LEAVES] = sum + source.value(node);
        } else {
            if (!leaf) {
                conditions[at + place] = (char) asked.number(source, node);
                keys[at + place] = key(source.threshold(node), source.column(node));
            }
            copy(source, asked, parts, part, leaf ? node : source.other(node), at, 2 * place, sum);
            copy(source, asked, parts, part, leaf ? node : source.below(node), at, 2 * place + 1, sum);
        }
    }

    /**
     * Adds the values of the trees to the scores of one row.
     *
     * @param rowKeys a buffer with one element per column
     * @param at the index of the row's first score
     * @return false, without adding anything, if a value is missing
     */
    boolean add(float[] row, long[] rowKeys, double[] into, int at) {
        if (!keys(row, rowKeys)) {
            return false;
        }
        int tree = 0;
        for (int output = 0; output < ends.length; output++) {
            into[at + output] += sum(tree, ends[output], rowKeys);
            tree = ends[output];
        }
        return true;
    }

    /** Converts as many of a row's values to keys as fit. Returns false if a value is missing. */
    static boolean keys(float[] row, long[] rowKeys) {
        boolean missing = false;
        int columns = Math.min(row.length, rowKeys.length);
        for (int c = 0; c < columns; c++) {
            missing |= Float.isNaN(row[c]);
            rowKeys[c] = key(row[c], c);
        }
        return !missing;
    }

    /** Packs a value and its column into a key that preserves order within the column. 0 and -0 are equal. */
    private static long key(float number, int column) {
        return (long) SplitConditions.order(number) << COLUMN_BITS | column;
    }

    /** Sums the leaf values of a range of trees for one row. */
    double sum(int from, int to, long[] rowKeys) {
        double a = 0;
        double b = 0;
        for (int at = LEAVES * from; at < LEAVES * to; at += INTERLEAVED * LEAVES) {
            int place0 = 1;
            int place1 = 1;
            int place2 = 1;
            int place3 = 1;
            for (int level = 0; level < DEPTH; level++) {
                place0 = next(rowKeys, at, place0);
                place1 = next(rowKeys, at + LEAVES, place1);
                place2 = next(rowKeys, at + 2 * LEAVES, place2);
                place3 = next(rowKeys, at + 3 * LEAVES, place3);
            }
            a += leaves[at + place0 - LEAVES] + leaves[at + place1];
            b += leaves[at + place2 + LEAVES] + leaves[at + place3 + 2 * LEAVES];
        }
        return a + b;
    }

    private int next(long[] rowKeys, int tree, int place) {
        long key = keys[tree + place];
        return 2 * place + (int) ((rowKeys[(int) key & COLUMN] - key) >>> 63);
    }
}
