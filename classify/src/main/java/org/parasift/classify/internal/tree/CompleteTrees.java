package org.parasift.classify.internal.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Trees made complete: all of {@value #DEPTH} levels, one behind the other, so that scoring needs no branch. Shallow trees of
 * one output are joined, so that two of two levels are one of four. A single row is led through them here, many by {@link
 * BitSlicedTrees}. Immutable.
 */
final class CompleteTrees {
    static final int DEPTH = 5;
    static final int LEAVES = 1 << DEPTH;

    /** So many trees one row goes through side by side, since a single walk waits at every step for the one before. */
    private static final int SIDE_BY_SIDE = 4;

    private static final int COLUMN_BITS = 16;
    private static final int COLUMN = (1 << COLUMN_BITS) - 1;

    /** The {@link #key} that no number is below. */
    private static final long BELOW_ALL = (long) Integer.MIN_VALUE << COLUMN_BITS;

    /** Of node i of tree t the condition at {@code LEAVES * t + i}; the root is 1, from i one goes to 2i, or 2i + 1 if below. */
    final char[] conditions;
    /** At the same places the threshold and column of the condition, see {@link #key}: what single rows are compared with. */
    private final long[] keys;
    /** The leaf at place i of tree t is at {@code LEAVES * t + i - LEAVES}. */
    final double[] leaves;
    /** The trees of each output stand together, filled up to a multiple of four; here ends each output's last. */
    final int[] ends;

    CompleteTrees(TreeNodes source, SplitConditions asked) {
        this.ends = new int[source.outputs()];
        List<List<int[]>> joined = new ArrayList<>();
        int trees = 0;
        for (int output = 0; output < ends.length; output++) {
            joined.add(joined(source, output));
            trees += (joined.get(output).size() + SIDE_BY_SIDE - 1) / SIDE_BY_SIDE * SIDE_BY_SIDE;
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

    /** The trees of an output, those together that fit into one. */
    private static List<int[]> joined(TreeNodes source, int output) {
        List<int[]> joined = new ArrayList<>();
        int left = 0;
        for (int tree = 0; tree < source.trees(); tree++) {
            if (source.output(tree) == output) {
                int depth = Math.max(1, source.depth(tree)); // any number of mere leaves would fit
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
     * @param rowKeys room for a number a column
     * @param at where its scores stand
     * @return false, and nothing is added, if a number is missing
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

    /** Writes a row, or the columns at its beginning for which there is room, as keys; false if a number is missing. */
    static boolean keys(float[] row, long[] rowKeys) {
        boolean missing = false;
        int columns = Math.min(row.length, rowKeys.length);
        for (int c = 0; c < columns; c++) {
            missing |= Float.isNaN(row[c]);
            rowKeys[c] = key(row[c], c);
        }
        return !missing;
    }

    /** A number and its column; less than another of the same column exactly if the number is; 0 and -0 are equal. */
    private static long key(float number, int column) {
        int bits = Float.floatToRawIntBits(number + 0.0f);
        return (long) (bits ^ (bits >> 31 & Integer.MAX_VALUE)) << COLUMN_BITS | column;
    }

    /** What some trees come to for one row. */
    double sum(int from, int to, long[] rowKeys) {
        double a = 0;
        double b = 0;
        for (int at = LEAVES * from; at < LEAVES * to; at += SIDE_BY_SIDE * LEAVES) {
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
