package org.parasift.train.internal.calibration;

import java.util.Arrays;
import java.util.List;

/**
 * The uncalibrated scores of every label for texts that the scoring model was not trained on.
 *
 * @param scores one row per text, with one score per label; infinite for a label without a trained model
 * @param actual the indices of each text's labels, in ascending order
 */
public record HeldOutLabelScores(List<float[]> scores, List<int[]> actual) {
    int size() {
        return scores.size();
    }

    boolean applies(int text, int label) {
        return Arrays.binarySearch(actual.get(text), label) >= 0;
    }
}
