package org.parasift.train.fit;

import java.util.Arrays;
import org.parasift.classify.Link;

/** A trained linear model with its weights in one table. */
final class LinearFit implements LinearScorer {
    final Link link;

    /** The bias of each label. */
    final double[] bias;

    /** The weights by {@link FeatureMatrix} column, then by label. */
    final double[] weights;

    LinearFit(Link link, double[] bias, double[] weights) {
        this.link = link;
        this.bias = bias;
        this.weights = weights;
    }

    /** A table of weights in which the column after the last feature holds the bias. */
    interface Table {
        double weight(int label, int column);
    }

    static LinearFit of(Link link, int labels, int columns, Table table) {
        double[] bias = new double[labels];
        double[] weights = new double[Math.multiplyExact(columns, labels)];
        Arrays.setAll(bias, label -> table.weight(label, columns));
        Arrays.setAll(weights, i -> table.weight(i % labels, i / labels));
        return new LinearFit(link, bias, weights);
    }

    /** Returns a scorer as a table, copying its weights unless it is one already. */
    static LinearFit of(LinearScorer scorer, int columns) {
        if (scorer instanceof LinearFit fit) {
            return fit;
        }
        double[] bias = scorer.biases();
        return of(
                scorer.link(),
                bias.length,
                columns,
                (label, column) -> column == columns ? bias[label] : scorer.weight(column, label));
    }

    @Override
    public Link link() {
        return link;
    }

    @Override
    public double[] biases() {
        return bias.clone();
    }

    @Override
    public double weight(int column, int label) {
        return weights[column * bias.length + label];
    }
}
