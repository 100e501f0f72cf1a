package org.parasift.train.internal.calibration;

import java.util.Arrays;
import java.util.List;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.metrics.FloatList;
import org.parasift.train.internal.metrics.LabelIndex;

/** The counts for the macro F1 of the labels that the thresholds of each exponent give the rows of one fold. */
final class ExponentCounts {
    private final List<LabelThresholds> candidates;

    // Both are indexed by step and label. F1 is twice the first divided by the second.
    final int[][] correct;
    final int[][] actualOrPredicted;

    /** Takes the thresholds of each step, by ascending exponent. */
    ExponentCounts(List<Prediction> rows, List<String> labels, List<LabelThresholds> candidates) {
        this.candidates = candidates;
        correct = new int[candidates.size()][labels.size()];
        actualOrPredicted = new int[candidates.size()][labels.size()];
        LabelIndex index = new LabelIndex(labels);
        double[] probabilities = new double[labels.size()];
        int[] byStep = new int[candidates.size()];
        for (Prediction row : rows) {
            FloatList.copy(row.probabilities(), probabilities);
            count(index.of(row.example().label()), probabilities, byStep);
        }
    }

    private void count(int actual, double[] probabilities, int[] byStep) {
        int last = byStep.length - 1;
        byStep[0] = candidates.getFirst().select(probabilities);
        byStep[last] = candidates.getLast().select(probabilities);
        selectBetween(0, last, probabilities, byStep);
        for (int step = 0; step <= last; step++) {
            correct[step][actual] += byStep[step] == actual ? 1 : 0;
            actualOrPredicted[step][actual]++;
            actualOrPredicted[step][byStep[step]]++;
        }
    }

    /** The logarithm of a label's ratio is linear in the exponent, so a label that wins two steps wins all between. */
    private void selectBetween(int low, int high, double[] probabilities, int[] byStep) {
        if (byStep[low] == byStep[high]) {
            Arrays.fill(byStep, low, high, byStep[low]);
        } else if (high - low > 1) {
            int middle = (low + high) / 2;
            byStep[middle] = candidates.get(middle).select(probabilities);
            selectBetween(low, middle, probabilities, byStep);
            selectBetween(middle, high, probabilities, byStep);
        }
    }
}
