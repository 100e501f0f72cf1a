package org.parasift.train.fit;

import org.parasift.classify.Link;

/** A trained linear model in any layout. Scores are {@code bias + sum of value * weight}, and the link gives probabilities. */
interface LinearScorer {
    Link link();

    /** Returns a copy of the bias of each label. */
    double[] biases();

    /** Returns the weight of a {@link FeatureMatrix} column for a label. */
    double weight(int column, int label);

    default double[] scores(FeatureMatrix rows, int row) {
        double[] scores = biases();
        for (int i = rows.start[row]; i < rows.start[row + 1]; i++) {
            for (int l = 0; l < scores.length; l++) {
                scores[l] += rows.value[i] * weight(rows.column[i], l);
            }
        }
        return scores;
    }

    default double[] probabilities(FeatureMatrix rows, int row) {
        double[] probabilities = scores(rows, row);
        link().apply(probabilities);
        return probabilities;
    }
}
