package org.parasift.classify.internal.math.tree;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Scores rows with boosted trees, using the fastest form that the trees fit. Immutable and thread-safe. */
public final class Ensemble {
    /** Plain traversal of this many rows takes about half as long as converting the trees. */
    private static final int PLAIN_ROWS = 512;

    private final TreeNodes nodes;

    /** A faster form of the same trees, or null if they are too large for it or have not been converted yet. */
    private volatile @Nullable BitSlicedTrees sliced;

    /** The number of rows that are still to be scored before the trees are converted. */
    private volatile int plainRowsLeft;

    public Ensemble(TreeNodes nodes) {
        this(nodes, 0);
        this.sliced = BitSlicedTrees.of(nodes);
    }

    private Ensemble(TreeNodes nodes, int plainRows) {
        this.nodes = nodes;
        this.plainRowsLeft = plainRows;
    }

    /**
     * Creates an ensemble that converts its trees only after {@value #PLAIN_ROWS} rows. Both forms give the same scores,
     * and a program that reads one article saves 25 ms.
     */
    public static Ensemble convertedLater(TreeNodes nodes) {
        return new Ensemble(nodes, PLAIN_ROWS);
    }

    /** Returns the column names. */
    public List<String> columns() {
        return nodes.columns();
    }

    /** Returns the number of scores. */
    public int outputs() {
        return nodes.outputs();
    }

    /** Returns the trees of the first {@code count} outputs. */
    public Ensemble firstOutputs(int count) {
        double[] base = new double[count];
        Arrays.setAll(base, nodes::base);
        TreeNodes.Builder fewer = new TreeNodes.Builder(columns(), base);
        for (int tree = 0; tree < nodes.trees(); tree++) {
            if (nodes.output(tree) < count) {
                fewer.copy(nodes.output(tree), nodes, tree);
            }
        }
        return new Ensemble(fewer.build());
    }

    /** Returns the first output for each row. */
    public double[] score(float[][] rows) {
        double[] first = new double[rows.length];
        Scratch scratch = new Scratch(columns().size(), outputs());
        for (int from = 0; from < rows.length; from += BitSlicedTrees.ROWS) {
            float[][] some = Arrays.copyOfRange(rows, from, Math.min(rows.length, from + BitSlicedTrees.ROWS));
            score(some, some.length, scratch);
            for (int row = 0; row < some.length; row++) {
                first[from + row] = scratch.scores[row * outputs()];
            }
        }
        return first;
    }

    /** Returns the first output for one row. */
    public double score(float[] row) {
        double[] scores = new double[outputs()];
        Arrays.setAll(scores, nodes::base);
        BitSlicedTrees fast = slicedFor(1);
        if (fast == null || !fast.add(row, new long[row.length], scores, 0)) {
            nodes.score(row, scores, 0);
        }
        return scores[0];
    }

    /** Reusable buffers for scoring. Not thread-safe. */
    public static final class Scratch {
        private final BitSlicedTrees.Scratch sliced;
        /** One score per output, row by row. */
        public final double[] scores;

        public Scratch(int columns, int outputs) {
            sliced = new BitSlicedTrees.Scratch(columns);
            scores = new double[BitSlicedTrees.ROWS * outputs];
        }
    }

    /** Writes the scores of the first {@code count} rows, at most {@link BitSlicedTrees#ROWS}. */
    public void score(float[][] rows, int count, Scratch scratch) {
        int outputs = outputs();
        BitSlicedTrees fast = slicedFor(count);
        if (fast != null) {
            for (int i = 0; i < count * outputs; i++) {
                scratch.scores[i] = nodes.base(i % outputs);
            }
            if (fast.add(rows, count, scratch.sliced, scratch.scores)) {
                return;
            }
        }
        for (int row = 0; row < count; row++) {
            nodes.score(rows[row], scratch.scores, row * outputs);
        }
    }

    private @Nullable BitSlicedTrees slicedFor(int rows) {
        if (plainRowsLeft > 0) {
            countPlainRows(rows);
        }
        return sliced;
    }

    private synchronized void countPlainRows(int rows) {
        int left = plainRowsLeft;
        if (left > 0 && left <= rows) {
            sliced = BitSlicedTrees.of(nodes);
        }
        plainRowsLeft = left - rows;
    }

    public TreeNodes nodes() {
        return nodes;
    }
}
