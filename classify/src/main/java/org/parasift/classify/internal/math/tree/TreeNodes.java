package org.parasift.classify.internal.math.tree;

import java.util.Arrays;
import java.util.List;

/**
 * Stores decision trees in flat arrays, the form used to build, save, load and explain them. A tree's nodes are
 * contiguous with the root first, and each split is followed by its child for values below the threshold. Immutable.
 *
 * <p>Values are rounded to multiples of 2<sup>-{@value #BITS}</sup>. Their sums are exact in double precision in any
 * order, so all scoring methods give identical results and contributions add up to the score.
 */
public final class TreeNodes {
    private static final int BITS = 40;
    private static final double UNIT = 1.0 / (1L << BITS);
    private static final double LIMIT = 1 << 10;

    /** The ints per node: column, threshold, and the children for below, not below and missing. */
    private static final int STRIDE = 5;

    private static final int LEAF = -1;

    private final List<String> columns;
    private final double[] base;
    private final int[] roots;
    private final int[] outputs;
    private final int[] nodes;
    /** The value of each leaf, and for each split the mean value of the training rows that reached it. */
    private final double[] values;

    private TreeNodes(List<String> columns, double[] base, int[] roots, int[] outputs, int[] nodes, double[] values) {
        this.columns = columns;
        this.base = base;
        this.roots = roots;
        this.outputs = outputs;
        this.nodes = nodes;
        this.values = values;
    }

    /** Rounds a value to the nearest multiple of 2<sup>-{@value #BITS}</sup>. */
    public static double rounded(double value) {
        if (!(Math.abs(value) <= LIMIT)) {
            throw new IllegalArgumentException("value " + value + " (expected at most " + LIMIT + ")");
        }
        return Math.rint(value / UNIT) * UNIT;
    }

    public List<String> columns() {
        return columns;
    }

    public int outputs() {
        return base.length;
    }

    /** Returns the initial score of an output. */
    public double base(int output) {
        return base[output];
    }

    public int trees() {
        return roots.length;
    }

    /** Returns the output that a tree adds to. */
    public int output(int tree) {
        return outputs[tree];
    }

    public int root(int tree) {
        return roots[tree];
    }

    /** Returns the index after a tree's last node. */
    public int end(int tree) {
        return tree + 1 < roots.length ? roots[tree + 1] : values.length;
    }

    /** Returns the number of nodes. */
    public int size() {
        return values.length;
    }

    public boolean isLeaf(int node) {
        return column(node) == LEAF;
    }

    /** Returns the column that a split tests, or -1 for a leaf. */
    public int column(int node) {
        return nodes[node * STRIDE];
    }

    public float threshold(int node) {
        return Float.intBitsToFloat(nodes[node * STRIDE + 1]);
    }

    int below(int node) {
        return nodes[node * STRIDE + 2] / STRIDE;
    }

    /** Returns the child for values that are not below the threshold. */
    public int other(int node) {
        return nodes[node * STRIDE + 3] / STRIDE;
    }

    public boolean missingBelow(int node) {
        return nodes[node * STRIDE + 4] == nodes[node * STRIDE + 2];
    }

    public double value(int node) {
        return values[node];
    }

    /** Returns the number of splits on a tree's longest path. */
    int depth(int tree) {
        int root = root(tree);
        int[] depths = new int[end(tree) - root];
        for (int node = end(tree) - 1; node >= root; node--) { // children follow their parent
            if (!isLeaf(node)) {
                depths[node - root] = 1 + Math.max(depths[below(node) - root], depths[other(node) - root]);
            }
        }
        return depths[0];
    }

    /** Returns trees with one output: the second output minus the first. */
    public TreeNodes difference() {
        double[] signed = values.clone();
        for (int tree = 0; tree < roots.length; tree++) {
            for (int node = roots[tree]; node < end(tree) && outputs[tree] == 0; node++) {
                signed[node] = -signed[node];
            }
        }
        return new TreeNodes(columns, new double[] {base[1] - base[0]}, roots, new int[roots.length], nodes, signed);
    }

    /** Returns a copy with all scores multiplied by a factor. */
    public TreeNodes times(double factor) {
        double[] newBase =
                Arrays.stream(base).map(value -> rounded(factor * value)).toArray();
        double[] newValues =
                Arrays.stream(values).map(value -> rounded(factor * value)).toArray();
        return new TreeNodes(columns, newBase, roots, outputs, nodes, newValues);
    }

    /** Writes each output's score by plain traversal. This is slow, but supports any depth and missing values. */
    public void score(float[] row, double[] into, int from) {
        System.arraycopy(base, 0, into, from, base.length);
        for (int tree = 0; tree < roots.length; tree++) {
            int at = roots[tree] * STRIDE;
            while (nodes[at] != LEAF) {
                at = next(row, at);
            }
            into[from + outputs[tree]] += values[at / STRIDE];
        }
    }

    /**
     * Writes each column's contribution to an output by the Saabas method: along the path through each tree, every
     * change in the mean value is attributed to the column that was tested. Returns the expected score, which together
     * with the contributions adds up to the score exactly.
     */
    public double contributions(float[] row, int output, double[] into) {
        Arrays.fill(into, 0, columns.size(), 0);
        double rest = base[output];
        for (int tree = 0; tree < roots.length; tree++) {
            if (outputs[tree] != output) {
                continue;
            }
            int at = roots[tree] * STRIDE;
            rest += values[at / STRIDE];
            while (nodes[at] != LEAF) {
                int next = next(row, at);
                into[nodes[at]] += values[next / STRIDE] - values[at / STRIDE];
                at = next;
            }
        }
        return rest;
    }

    /** Returns the offset of the child that a row reaches from the split at offset {@code at}. */
    private int next(float[] row, int at) {
        float number = row[nodes[at]];
        float threshold = Float.intBitsToFloat(nodes[at + 1]);
        return nodes[at + (number < threshold ? 2 : number >= threshold ? 3 : 4)];
    }

    /** Collects nodes one tree at a time. Not thread-safe. */
    public static final class Builder {
        private final List<String> columns;
        private final double[] base;
        private int[] roots = new int[16];
        private int[] outputs = new int[16];
        private int trees;
        private int[] nodes = new int[STRIDE * 64];
        private double[] values = new double[64];
        private int size;

        public Builder(List<String> columns, double[] base) {
            this.columns = List.copyOf(columns);
            this.base = Arrays.stream(base).map(TreeNodes::rounded).toArray();
            if (base.length == 0) {
                throw new IllegalArgumentException("trees need at least one output");
            }
        }

        public List<String> columns() {
            return columns;
        }

        /** Adds to the initial score of an output. */
        public void addBase(int output, double more) {
            base[output] += more;
        }

        /** Starts a tree and returns the index of its root. */
        public int begin(int output) {
            if (output < 0 || output >= base.length) {
                throw new IllegalArgumentException("output " + output + " of " + base.length);
            }
            if (trees == roots.length) {
                roots = Arrays.copyOf(roots, 2 * trees);
                outputs = Arrays.copyOf(outputs, 2 * trees);
            }
            roots[trees] = size;
            outputs[trees++] = output;
            return size;
        }

        /**
         * Adds a split. The next node added is its child for values below the threshold; {@link #link} sets the other.
         */
        public int split(int column, float threshold, boolean missingBelow, double value) {
            if (column < 0 || column >= columns.size() || Float.isNaN(threshold)) {
                throw new IllegalArgumentException(
                        "split on column " + column + " of " + columns.size() + " at " + threshold);
            }
            int at = STRIDE * next(value);
            nodes[at] = column;
            nodes[at + 1] = Float.floatToIntBits(threshold);
            nodes[at + 2] = at + STRIDE;
            nodes[at + 4] = missingBelow ? at + STRIDE : 0;
            return at / STRIDE;
        }

        public int leaf(double value) {
            int node = next(value);
            nodes[STRIDE * node] = LEAF;
            return node;
        }

        /** Sets a split's child for values that are not below the threshold. */
        public void link(int split, int other) {
            int at = STRIDE * split;
            nodes[at + 3] = STRIDE * other;
            if (nodes[at + 4] == 0) {
                nodes[at + 4] = STRIDE * other;
            }
        }

        /** Sets the value of a node, once those of its children are known. */
        public void value(int node, double value) {
            values[node] = rounded(value);
        }

        public double value(int node) {
            return values[node];
        }

        /** Copies a tree from another ensemble to an output. */
        public void copy(int output, TreeNodes others, int tree) {
            int shift = begin(output) - others.root(tree);
            for (int node = others.root(tree); node < others.end(tree); node++) {
                if (others.isLeaf(node)) {
                    leaf(others.value(node));
                } else {
                    split(others.column(node), others.threshold(node), others.missingBelow(node), others.value(node));
                    link(node + shift, others.other(node) + shift);
                }
            }
        }

        public TreeNodes build() {
            return new TreeNodes(
                    columns,
                    base,
                    Arrays.copyOf(roots, trees),
                    Arrays.copyOf(outputs, trees),
                    Arrays.copyOf(nodes, size * STRIDE),
                    Arrays.copyOf(values, size));
        }

        private int next(double value) {
            if (size == values.length) {
                values = Arrays.copyOf(values, 2 * size);
                nodes = Arrays.copyOf(nodes, STRIDE * 2 * size);
            }
            values[size] = rounded(value);
            return size++;
        }
    }
}
