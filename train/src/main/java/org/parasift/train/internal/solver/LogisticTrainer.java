package org.parasift.train.internal.solver;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.Link;

/**
 * Trains multinomial logistic regression by stochastic gradient descent with AdaGrad. It takes the same steps as Tribuo's trainer
 * (LinearTrainerTest compares them) over a {@link SolverMatrix}, with each column's weights and sums of squares adjacent in one
 * array.
 *
 * <p>Sources: J. Duchi, E. Hazan, Y. Singer, Adaptive subgradient methods for online learning and stochastic optimization, JMLR 12,
 * 2011; L. Bottou, Large-scale machine learning with stochastic gradient descent, COMPSTAT 2010.
 */
public final class LogisticTrainer {
    private LogisticTrainer() {}

    public static LinearFit train(FeatureMatrix rows, int epochs, double rate, double epsilon, long seed) {
        int labels = rows.labels().size();
        SolverMatrix matrix = new SolverMatrix(rows);
        Descent descent = labels == 2
                ? new BinaryDescent(rate, epsilon, matrix)
                : new MultinomialDescent(rate, epsilon, matrix, labels);
        SplittableRandom random = new SplittableRandom(seed).split();
        int[] order = IntStream.range(0, rows.size()).toArray();
        for (int epoch = 0; epoch < epochs; epoch++) {
            for (int i = order.length; i > 1; i--) {
                int other = random.nextInt(i);
                int swapped = order[i - 1];
                order[i - 1] = order[other];
                order[other] = swapped;
            }
            for (int row : order) {
                descent.step(row, rows.label()[row]);
            }
        }
        int[] columns =
                IntStream.rangeClosed(0, rows.columns()).map(matrix::column).toArray();
        Descent.Weights weights = descent.weights();
        return new LinearFit(
                Link.SOFTMAX, labels, rows.columns(), (column, label) -> weights.of(columns[column], label));
    }
}
