package org.parasift.classify;

import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.tree.BitSlicedTrees;
import org.parasift.classify.internal.tree.TreeNodes;

/**
 * Boosted trees over named columns, scored as XGBoost scores them: a number below the threshold goes one way, any other
 * the other way, a missing one (NaN) the way that was learned for it. Each tree adds the value of its leaf to the score
 * of one output. Immutable and thread-safe; made with {@link #builder}.
 *
 * <p>Values are rounded to multiples of 2<sup>-40</sup> when the trees are built. Sums of such numbers are exact in double
 * precision in whatever order they are added, so the contributions of the columns add up to the score exactly.
 */
public final class Trees {
    private final TreeNodes nodes;

    /** The same trees, scored faster; null if they are too deep for it. */
    private final @Nullable BitSlicedTrees sliced;

    Trees(TreeNodes nodes) {
        this.nodes = nodes;
        this.sliced = BitSlicedTrees.of(nodes);
    }

    /** A node of a tree while it is built. */
    public sealed interface Node {
        /** The weight of the training rows that came here; XGBoost's cover. */
        double cover();

        /**
         * Compares a column with a threshold.
         *
         * @param column its number
         * @param threshold compared with the number in single precision
         * @param missingBelow whether a missing number goes to {@code below}
         * @param below for numbers below the threshold
         * @param other for all others
         */
        record Split(int column, float threshold, boolean missingBelow, Node below, Node other) implements Node {
            @Override
            public double cover() {
                return below.cover() + other.cover();
            }
        }

        /** Adds a value. */
        record Leaf(float value, double cover) implements Node {}
    }

    /**
     * Collects trees.
     *
     * @param columns the names of the columns, in the order of the rows that will be scored
     * @param base for each output the score before any tree
     */
    public static Builder builder(List<String> columns, double[] base) {
        return new Builder(columns, base);
    }

    /** The names of the columns. */
    public List<String> columns() {
        return nodes.columns();
    }

    /** The number of scores. */
    public int outputs() {
        return nodes.outputs();
    }

    /** The number of trees. */
    public int size() {
        return nodes.trees();
    }

    /** How many splits compare each column; columns that none compares are left out. */
    public SortedMap<String, Integer> asked() {
        SortedMap<String, Integer> asked = new TreeMap<>();
        for (int node = 0; node < nodes.size(); node++) {
            if (!nodes.isLeaf(node)) {
                asked.merge(columns().get(nodes.column(node)), 1, Integer::sum);
            }
        }
        return asked;
    }

    /** Of two outputs the second less the first, as one output: the log-odds of the second. */
    public Trees difference() {
        return new Trees(nodes.difference());
    }

    /**
     * The same with all scores multiplied by a factor.
     *
     * @throws IllegalArgumentException if one grows beyond what trees can hold
     */
    public Trees times(double factor) {
        return new Trees(nodes.times(factor));
    }

    /** The trees of the first outputs. */
    Trees outputs(int count) {
        double[] base = new double[count];
        Arrays.setAll(base, nodes::base);
        TreeNodes.Builder fewer = new TreeNodes.Builder(columns(), base);
        for (int tree = 0; tree < nodes.trees(); tree++) {
            if (nodes.output(tree) < count) {
                fewer.copy(nodes.output(tree), nodes, tree);
            }
        }
        return new Trees(fewer.build());
    }

    /** The score of the first output for each row: the same as one by one, faster. */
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

    /** The score of the first output. */
    public double score(float[] row) {
        double[] scores = new double[outputs()];
        Arrays.setAll(scores, nodes::base);
        if (sliced == null || !sliced.add(row, new long[row.length], scores, 0)) {
            nodes.score(row, scores, 0);
        }
        return scores[0];
    }

    /** What scoring writes into; owned by one thread. */
    static final class Scratch {
        private final BitSlicedTrees.Scratch sliced;
        /** Row by row a score for each output. */
        final double[] scores;

        Scratch(int columns, int outputs) {
            sliced = new BitSlicedTrees.Scratch(columns);
            scores = new double[BitSlicedTrees.ROWS * outputs];
        }
    }

    /** Writes the scores of the first {@code count} rows, at most {@link BitSlicedTrees#ROWS}. */
    void score(float[][] rows, int count, Scratch scratch) {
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

    TreeNodes nodes() {
        return nodes;
    }

    /** Collects trees. Owned by one thread. */
    public static final class Builder {
        private final TreeNodes.Builder nodes;

        private Builder(List<String> columns, double[] base) {
            nodes = new TreeNodes.Builder(columns, base);
        }

        /** Adds all trees of others with one output over the same columns, and their base, for an output. */
        public Builder all(int output, Trees others) {
            if (others.outputs() != 1 || !others.columns().equals(nodes.columns())) {
                throw new IllegalArgumentException(
                        "trees of " + others.outputs() + " outputs over " + others.columns());
            }
            nodes.addBase(output, others.nodes.base(0));
            for (int tree = 0; tree < others.size(); tree++) {
                nodes.copy(output, others.nodes, tree);
            }
            return this;
        }

        /** Adds a tree for an output. */
        public Builder tree(int output, Node root) {
            nodes.begin(output);
            add(root);
            return this;
        }

        /** All trees so far. */
        public Trees build() {
            return new Trees(nodes.build());
        }

        private int add(Node node) {
            if (node instanceof Node.Split split) {
                int added = nodes.split(split.column(), split.threshold(), split.missingBelow(), 0);
                int below = add(split.below());
                int other = add(split.other());
                double cover = split.cover();
                double mean = nodes.value(below) * (split.below().cover() / cover)
                        + nodes.value(other) * (split.other().cover() / cover);
                nodes.value(added, cover > 0 ? mean : (nodes.value(below) + nodes.value(other)) / 2);
                nodes.link(added, other);
                return added;
            }
            return nodes.leaf(((Node.Leaf) node).value());
        }
    }
}
