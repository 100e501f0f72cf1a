package org.parasift.train.internal.solver;

import java.util.Arrays;
import org.parasift.classify.internal.math.weights.Link;

/**
 * A trained linear model. Scores are {@code bias + sum of value * weight}, and the link gives probabilities. The weights
 * stay in the trainer's layout: for 20 labels and 1.4 million features, a copy as doubles would take 224 MB.
 */
public record LinearFit(Link link, int labels, int columns, Table table) {
    /** The weights by column and label. The column after the last feature holds the bias. */
    public interface Table {
        double weight(int column, int label);
    }

    public double weight(int column, int label) {
        return table.weight(column, label);
    }

    /** Returns a new array with the bias of each label. */
    public double[] biases() {
        double[] biases = new double[labels];
        Arrays.setAll(biases, label -> weight(columns, label));
        return biases;
    }

    double[] scores(FeatureMatrix rows, int row) {
        double[] scores = biases();
        for (int i = rows.start()[row]; i < rows.start()[row + 1]; i++) {
            for (int l = 0; l < scores.length; l++) {
                scores[l] += rows.value()[i] * weight(rows.column()[i], l);
            }
        }
        return scores;
    }

    public double[] probabilities(FeatureMatrix rows, int row) {
        double[] probabilities = scores(rows, row);
        link.apply(probabilities);
        return probabilities;
    }
}
