package org.parasift.train.internal.calibration;

/** Counts the multi-label predictions at each of several ascending thresholds, in one pass over held-out scores. */
final class ThresholdSweep {
    private final double[] thresholds;
    private final double stepsPerUnit;
    private final int[] actual;

    /** By label, how often it reaches at least each number of thresholds, and how often it then applies. */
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
        predicted = new int[shifts.length][thresholds.length + 1];
        correct = new int[shifts.length][thresholds.length + 1];
        this.thresholds = thresholds;
        this.stepsPerUnit = (thresholds.length - 1) / (thresholds[thresholds.length - 1] - thresholds[0]);
        for (int text = 0; text < heldOut.size(); text++) {
            count(heldOut.scores().get(text), heldOut.actual().get(text), shifts, atLeastOne);
        }
        for (int label = 0; label < shifts.length; label++) {
            for (int reached = thresholds.length; reached > 0; reached--) {
                predicted[label][reached - 1] += predicted[label][reached];
                correct[label][reached - 1] += correct[label][reached];
            }
        }
    }

    private void count(float[] scores, int[] applying, double[] shifts, boolean atLeastOne) {
        int forced = atLeastOne ? highest(scores, shifts) : -1;
        for (int label = 0; label < shifts.length; label++) {
            predicted[label][label == forced ? thresholds.length : reached(scores[label] + shifts[label])]++;
        }
        for (int label : applying) {
            actual[label]++;
            correct[label][label == forced ? thresholds.length : reached(scores[label] + shifts[label])]++;
        }
    }

    private static int highest(float[] scores, double[] shifts) {
        int best = 0;
        double highest = Double.NEGATIVE_INFINITY;
        for (int label = 0; label < scores.length; label++) {
            if (scores[label] + shifts[label] > highest) {
                best = label;
                highest = scores[label] + shifts[label];
            }
        }
        return best;
    }

    /** Counts the thresholds that a score reaches. The first guess is right if they are evenly spaced. */
    private int reached(double score) {
        int reached = Math.clamp((int) ((score - thresholds[0]) * stepsPerUnit + 1), 0, thresholds.length);
        while (reached < thresholds.length && score >= thresholds[reached]) {
            reached++;
        }
        while (reached > 0 && score < thresholds[reached - 1]) {
            reached--;
        }
        return reached;
    }

    /** Returns the objective at the threshold with this index. */
    double meanOfMicroAndMacroF1(int threshold) {
        long allDecisions = 0;
        long allCorrect = 0;
        double sumOfF1 = 0;
        int labels = 0;
        for (int label = 0; label < actual.length; label++) {
            int decisions = actual[label] + predicted[label][threshold + 1];
            if (decisions > 0) {
                allDecisions += decisions;
                allCorrect += correct[label][threshold + 1];
                sumOfF1 += 2.0 * correct[label][threshold + 1] / decisions;
                labels++;
            }
        }
        return labels == 0 ? 0 : (2.0 * allCorrect / allDecisions + sumOfF1 / labels) / 2;
    }
}
