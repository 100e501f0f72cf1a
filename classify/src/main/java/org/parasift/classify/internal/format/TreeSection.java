package org.parasift.classify.internal.format;

import java.io.IOException;
import java.util.List;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.internal.math.tree.Ensemble;
import org.parasift.classify.internal.math.tree.TreeNodes;
import org.parasift.classify.internal.math.weights.Link;

/** Reads and writes the {@code TREE} section of a model file, and other trees in its layout. */
public final class TreeSection {
    private TreeSection() {}

    /** Writes the whole section of a text model. */
    public static void writeLinked(Link link, Ensemble trees, ModelWriter out) throws IOException {
        out.section("TREE", to -> {
            to.writeByte(link.ordinal());
            write(trees.nodes(), to);
        });
    }

    public static void write(TreeNodes trees, ModelWriter to) throws IOException {
        to.writeTexts(trees.columns());
        to.writeInt(trees.outputs());
        to.writeEach(trees.outputs(), output -> to.writeDouble(trees.base(output)));
        to.writeInt(trees.trees());
        for (int tree = 0; tree < trees.trees(); tree++) {
            int root = trees.root(tree);
            int end = trees.end(tree);
            to.writeInt(trees.output(tree));
            to.writeInt(end - root);
            for (int node = root; node < end; node++) {
                to.writeInt(trees.column(node));
                to.writeDouble(trees.value(node));
                if (!trees.isLeaf(node)) {
                    to.writeFloat(trees.threshold(node));
                    to.writeByte(trees.missingBelow(node) ? 1 : 0);
                    to.writeInt(trees.other(node) - root);
                }
            }
        }
    }

    /** Reads trees for scoring. Those of the built-in model are converted to their fast form only if they are used often. */
    public static Ensemble readEnsemble(ModelReader from) {
        TreeNodes nodes = read(from);
        return from.isTrusted() ? Ensemble.convertedLater(nodes) : new Ensemble(nodes);
    }

    public static TreeNodes read(ModelReader from) {
        List<String> columns = from.readTexts("columns");
        double[] base = from.readDoubles(from.readCount(8, "outputs"), "base");
        TreeNodes.Builder trees = new TreeNodes.Builder(columns, base);
        for (int left = from.readCount(8, "trees"); left > 0; left--) {
            int root = trees.begin(from.readInt("output"));
            int size = from.readCount(12, "nodes");
            int open = 1;
            for (int node = 0; node < size; node++) {
                int column = from.readInt("column");
                double value = from.readDouble("value");
                if (column < 0) {
                    trees.leaf(value);
                    open--;
                } else {
                    float threshold = Float.intBitsToFloat(from.readInt("threshold"));
                    trees.split(column, threshold, from.readChoice(2, "missing") == 1, value);
                    int other = from.readInt("other");
                    if (other <= node + 1 || other >= size) {
                        throw new ModelFormatException("tree node " + node + " of " + size + " leads to " + other);
                    }
                    trees.link(root + node, root + other);
                    open++;
                }
                if (open <= 0 && node + 1 < size) {
                    throw new ModelFormatException("tree of " + size + " nodes is complete after " + (node + 1));
                }
            }
            if (open != 0) {
                throw new ModelFormatException("tree of " + size + " nodes is not complete");
            }
        }
        return trees.build();
    }
}
