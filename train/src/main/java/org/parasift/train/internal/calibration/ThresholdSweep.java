package org.parasift.train.internal.calibration;

/** Counts the multi-label predictions at each of several ascending thresholds, in one pass over held-out scores. */
final class ThresholdSweep {
    private final int[] actual;

    /** By threshold and label, how often the label is predicted, and how often correctly. */
    private final int[][] predicted;

    private final int[][] correct;

    /**
     * Counts the predictions.
     *
     * @param shifts is added to the scores, by label
     * @param atLeastOne whether the highest-scoring label of a text is predicted at any threshold
     */
    ThresholdSweep(HeldOutLabelScores heldOut, double[] shifts, double[] thresholds, boolean atLeastOne) {
        actual = new int[shifts.length];
        predicted = new int[thresholds.length][shifts.length];
        correct = new int[thresholds.length][shifts.length];
        for (int text = 0; text < heldOut.size(); text++) {
            float[] scores = heldOut.scores().get(text);
            int forced = atLeastOne ? highest(scores, shifts) : -1;
            for (int label = 0; label < shifts.length; label++) {
                double score = label == forced ? Double.POSITIVE_INFINITY : scores[label] + shifts[label];
                if (score >= thresholds[0]) {
                    count(label, score, heldOut.applies(text, label), thresholds);
                }
            }
            for (int label : heldOut.actual().get(text)) {
                actual[label]++;
            }
        }
    }

    private static int highest(float[] scores, double[] shifts) {
        int best = 0;
        for (int label = 1; label < scores.length; label++) {
            if (scores[label] + shifts[label] > scores[best] + shifts[best]) {
                best = label;
            }
        }
        return best;
    }

    private void count(int label, double score, boolean applies, double[] thresholds) {
        for (int i = 0; i < thresholds.length && score >= thresholds[i]; i++) {
            predicted[i][label]++;
            correct[i][label] += applies ? 1 : 0;
        }
    }

    /** Returns the objective at the threshold with this index. */
    double meanOfMicroAndMacroF1(int threshold) {
        long allDecisions = 0;
        long allCorrect = 0;
        double sumOfF1 = 0;
        int labels = 0;
        for (int label = 0; label < actual.length; label++) {
            int decisions = actual[label] + predicted[threshold][label];
            if (decisions > 0) {
                allDecisions += decisions;
                allCorrect += correct[threshold][label];
                sumOfF1 += 2.0 * correct[threshold][label] / decisions;
                labels++;
            }
        }
        return labels == 0 ? 0 : (2.0 * allCorrect / allDecisions + sumOfF1 / labels) / 2;
    }
}
