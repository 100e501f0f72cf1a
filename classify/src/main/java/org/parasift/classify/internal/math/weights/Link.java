package org.parasift.classify.internal.math.weights;

import java.util.Arrays;

/** Converts scores to probabilities. The order of the constants is part of the model format. */
public enum Link {
    /** Applies the softmax function, as in logistic regression and naive Bayes. */
    SOFTMAX,
    /** Applies the logistic function to each score and normalizes the results, as in LibLinear. */
    ONE_VS_REST,
    /**
     * Applies the logistic function to the highest of several scores, each of which supports the second of two labels.
     * A network has one such score, and its topic filter may add another. Old tree models score boilerplate, text from
     * unrelated articles and off-topic articles, in this order.
     */
    EITHER;

    /**
     * Replaces scores with probabilities that sum to 1. {@link #EITHER} writes them to the first two elements.
     *
     * @param scores the scores, overwritten in place
     */
    public void apply(double[] scores) {
        double greatest = scores[0];
        for (double score : scores) {
            greatest = Math.max(greatest, score);
        }
        for (int i = 0; i < scores.length; i++) {
            scores[i] = this == SOFTMAX ? StrictMath.exp(scores[i] - greatest) : Logistic.of(scores[i]);
        }
        if (this == EITHER) {
            Arrays.fill(scores, 0);
            scores[1] = Logistic.of(greatest);
            scores[0] = 1 - scores[1];
        }
        toShares(scores);
    }

    /** Divides numbers by their sum, or makes them uniform if the sum is 0. */
    static void toShares(double[] numbers) {
        double sum = 0;
        for (double number : numbers) {
            sum += number;
        }
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = sum > 0 ? numbers[i] / sum : 1.0 / numbers.length;
        }
    }
}
