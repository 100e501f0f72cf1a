package org.parasift.train.fit;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.parasift.classify.Link;

/**
 * Trains multinomial logistic regression by stochastic gradient descent with AdaGrad. It takes the same steps as Tribuo's trainer
 * (LinearTrainerTest compares them) over a {@link SolverMatrix}, with each column's weights and sums of squares adjacent in one
 * array.
 *
 * <p>Sources: J. Duchi, E. Hazan, Y. Singer, Adaptive subgradient methods for online learning and stochastic optimization, JMLR 12,
 * 2011; L. Bottou, Large-scale machine learning with stochastic gradient descent, COMPSTAT 2010.
 */
final class LogisticTrainer {
    private LogisticTrainer() {}

    static LinearScorer train(TrainerSpec.Logistic spec, FeatureMatrix rows, long seed) {
        int labels = rows.labels.size();
        SolverMatrix matrix = new SolverMatrix(rows);
        Descent descent = labels == 2 ? new BinaryDescent(spec, matrix) : new MultinomialDescent(spec, matrix, labels);
        SplittableRandom random = new SplittableRandom(seed).split();
        int[] order = IntStream.range(0, rows.size()).toArray();
        for (int epoch = 0; epoch < spec.epochs(); epoch++) {
            for (int i = order.length; i > 1; i--) {
                int other = random.nextInt(i);
                int swapped = order[i - 1];
                order[i - 1] = order[other];
                order[other] = swapped;
            }
            for (int row : order) {
                descent.step(row, rows.label[row]);
            }
        }
        int[] columns = IntStream.range(0, rows.columns()).map(matrix::column).toArray();
        return new Solution(descent.weights(), columns, matrix.columns(), labels);
    }

    /** Keeps the solver's layout: for 20 labels and 1.4 million features, a table of doubles would take 224 MB. */
    @SuppressWarnings("ArrayRecordComponent") // private and never compared
    private record Solution(Descent.Weights weights, int[] columns, int biasColumn, int labels)
            implements LinearScorer {
        @Override
        public Link link() {
            return Link.SOFTMAX;
        }

        @Override
        public double[] biases() {
            double[] biases = new double[labels];
            Arrays.setAll(biases, label -> weights.of(biasColumn, label));
            return biases;
        }

        @Override
        public double weight(int column, int label) {
            return weights.of(columns[column], label);
        }
    }
}
