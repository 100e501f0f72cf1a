package org.parasift.classify.internal.math.tree;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates gradient-boosted trees over named columns, as XGBoost does. Each tree adds a leaf value to one output;
 * missing values (NaN) follow a learned default branch. Immutable and thread-safe. Create instances with {@link
 * #builder}.
 *
 * <p>Values are rounded to multiples of 2<sup>-40</sup>. Their sums are exact in any order, so feature contributions
 * add up to the score exactly.
 */
public final class Trees {
    private final Ensemble ensemble;

    public Trees(Ensemble ensemble) {
        this.ensemble = ensemble;
    }

    /** Describes a tree node for the {@link Builder}. */
    public sealed interface Node {
        /** {@return the total weight of the training rows that reached this node} */
        double cover();

        /**
         * Compares a column with a threshold.
         *
         * @param column the column index
         * @param threshold the threshold, compared in single precision
         * @param missingBelow whether missing values follow {@code below}
         * @param below the branch for values below the threshold
         * @param other the branch for all other values
         */
        record Split(int column, float threshold, boolean missingBelow, Node below, Node other) implements Node {
            @Override
            public double cover() {
                return below.cover() + other.cover();
            }
        }

        /**
         * Adds a value to the score.
         *
         * @param value the value
         * @param cover the total weight of the training rows that reached this leaf
         */
        record Leaf(float value, double cover) implements Node {}
    }

    /**
     * Creates a builder.
     *
     * @param columns the column names, in the order of the rows to score
     * @param base the initial score of each output
     * @return an empty builder
     */
    public static Builder builder(List<String> columns, double[] base) {
        return new Builder(columns, base);
    }

    /** {@return the column names} */
    public List<String> columns() {
        return ensemble.columns();
    }

    /** {@return the number of scores} */
    public int outputs() {
        return ensemble.outputs();
    }

    /** {@return the number of trees} */
    public int size() {
        return ensemble.nodes().trees();
    }

    /** {@return the number of splits on each column, omitting unused columns} */
    public SortedMap<String, Integer> asked() {
        TreeNodes nodes = ensemble.nodes();
        SortedMap<String, Integer> asked = new TreeMap<>();
        for (int node = 0; node < nodes.size(); node++) {
            if (!nodes.isLeaf(node)) {
                asked.merge(columns().get(nodes.column(node)), 1, Integer::sum);
            }
        }
        return asked;
    }

    /** {@return trees with one output: the second output minus the first} */
    public Trees difference() {
        return new Trees(new Ensemble(ensemble.nodes().difference()));
    }

    /**
     * Scales all scores.
     *
     * @param factor the multiplier
     * @return the scaled trees
     * @throws IllegalArgumentException if a value exceeds the supported range
     */
    public Trees times(double factor) {
        return new Trees(new Ensemble(ensemble.nodes().times(factor)));
    }

    /**
     * Scores many rows, faster than one at a time.
     *
     * @param rows one array of column values per row
     * @return the first output for each row
     */
    public double[] score(float[][] rows) {
        return ensemble.score(rows);
    }

    /**
     * Scores one row.
     *
     * @param row the column values
     * @return the first output
     */
    public double score(float[] row) {
        return ensemble.score(row);
    }

    /** Returns whether another object is a view of the same ensemble. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Trees trees && ensemble.equals(trees.ensemble);
    }

    @Override
    public int hashCode() {
        return ensemble.hashCode();
    }

    public Ensemble ensemble() {
        return ensemble;
    }

    /** Collects trees. Not thread-safe. */
    public static final class Builder {
        private final TreeNodes.Builder nodes;

        private Builder(List<String> columns, double[] base) {
            nodes = new TreeNodes.Builder(columns, base);
        }

        /**
         * Adds another ensemble, including its base score.
         *
         * @param output the output to add it to
         * @param others trees with one output over the same columns
         * @return this builder
         */
        public Builder all(int output, Trees others) {
            if (others.outputs() != 1 || !others.columns().equals(nodes.columns())) {
                throw new IllegalArgumentException(
                        "trees of " + others.outputs() + " outputs over " + others.columns());
            }
            nodes.addBase(output, others.ensemble.nodes().base(0));
            for (int tree = 0; tree < others.size(); tree++) {
                nodes.copy(output, others.ensemble.nodes(), tree);
            }
            return this;
        }

        /**
         * Adds one tree.
         *
         * @param output the output to add it to
         * @param root the tree's root
         * @return this builder
         */
        public Builder tree(int output, Node root) {
            nodes.begin(output);
            add(root);
            return this;
        }

        /** {@return the trees added so far} */
        public Trees build() {
            return new Trees(new Ensemble(nodes.build()));
        }

        private int add(Node node) {
            return switch (node) {
                case Node.Leaf(float value, double _) -> nodes.leaf(value);
                case Node.Split split -> addSplit(split);
            };
        }

        private int addSplit(Node.Split split) {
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
    }
}
