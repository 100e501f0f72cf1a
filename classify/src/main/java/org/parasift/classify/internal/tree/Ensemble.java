package org.parasift.classify.internal.tree;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Scores rows with boosted trees, using the fastest form that the trees fit. Immutable and thread-safe. */
public final class Ensemble {
    private final TreeNodes nodes;

    /** A faster form of the same trees, or null if they are too large for it. */
    private final @Nullable BitSlicedTrees sliced;

    public Ensemble(TreeNodes nodes) {
        this.nodes = nodes;
        this.sliced = BitSlicedTrees.of(nodes);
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
        if (sliced == null || !sliced.add(row, new long[row.length], scores, 0)) {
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
        if (sliced != null) {
            for (int i = 0; i < count * outputs; i++) {
                scratch.scores[i] = nodes.base(i % outputs);
            }
            if (sliced.add(rows, count, scratch.sliced, scratch.scores)) {
                return;
            }
        }
        for (int row = 0; row < count; row++) {
            nodes.score(rows[row], scratch.scores, row * outputs);
        }
    }

    public TreeNodes nodes() {
        return nodes;
    }
}
