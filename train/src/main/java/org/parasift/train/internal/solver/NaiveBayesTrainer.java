package org.parasift.train.internal.solver;

import org.parasift.classify.internal.math.weights.Link;

/**
 * Trains multinomial naive Bayes with uniform priors. A feature's weight for a label is the logarithm of {@code (count + alpha) /
 * (total + alpha * features)}, with the counts of that label's rows. A negative count, as signed vectors have, is taken as 0.
 *
 * <p>Tribuo's trainer gives other probabilities, because it uses another divisor for the features that a label lacks.
 */
public final class NaiveBayesTrainer {
    private NaiveBayesTrainer() {}

    public static LinearFit train(FeatureMatrix rows, double alpha) {
        int labels = rows.labels().size();
        double[] weights = new double[Math.multiplyExact(rows.columns(), labels)];
        for (int r = 0; r < rows.size(); r++) {
            for (int i = rows.start()[r]; i < rows.start()[r + 1]; i++) {
                weights[rows.column()[i] * labels + rows.label()[r]] += rows.value()[i];
            }
        }
        for (int l = 0; l < labels; l++) {
            toLogarithms(weights, l, labels, alpha);
        }
        return centred(weights, labels);
    }

    /** Subtracts the mean of each column in place. No probability changes, and single precision then suffices. */
    public static LinearFit centred(double[] weights, int labels) {
        for (int at = 0; at < weights.length; at += labels) {
            double mean = 0;
            for (int l = 0; l < labels; l++) {
                mean += weights[at + l] / labels;
            }
            for (int l = 0; l < labels; l++) {
                weights[at + l] -= mean;
            }
        }
        int columns = weights.length / labels;
        return new LinearFit(
                Link.SOFTMAX, labels, columns, (c, label) -> c < columns ? weights[c * labels + label] : 0);
    }

    /** Replaces one label's sums, stored at every {@code step}-th index, with log frequencies. */
    private static void toLogarithms(double[] weights, int from, int step, double alpha) {
        double total = 0;
        for (int i = from; i < weights.length; i += step) {
            total += Math.max(0, weights[i]) + alpha;
        }
        double unseen = StrictMath.log(alpha / total);
        for (int i = from; i < weights.length; i += step) {
            weights[i] = weights[i] > 0 ? StrictMath.log((weights[i] + alpha) / total) : unseen;
        }
    }
}
