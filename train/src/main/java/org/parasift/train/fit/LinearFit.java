package org.parasift.train.fit;

import java.util.Arrays;
import org.parasift.classify.Link;

/** A fitted linear model: scores are {@code bias + sum of value * weight}, probabilities the link of them. */
final class LinearFit {
    final Link link;

    /** Of each label. */
    final double[] bias;

    /** Column by column of the {@link FeatureMatrix}, for each label. */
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

    double[] scores(FeatureMatrix rows, int row) {
        double[] scores = bias.clone();
        for (int i = rows.start[row]; i < rows.start[row + 1]; i++) {
            int at = rows.column[i] * scores.length;
            for (int l = 0; l < scores.length; l++) {
                scores[l] += rows.value[i] * weights[at + l];
            }
        }
        return scores;
    }

    double[] probabilities(FeatureMatrix rows, int row) {
        double[] probabilities = scores(rows, row);
        link.apply(probabilities);
        return probabilities;
    }
}
