package org.parasift.classify.internal.parts.multilabel;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Selects the labels of a text from their scores.
 *
 * @param threshold the score from which a label applies
 * @param atLeastOne whether a text that reaches the threshold for no label gets its highest-scoring one
 */
public record LabelRule(double threshold, boolean atLeastOne) {
    public LabelRule {
        if (!Double.isFinite(threshold)) {
            throw new IllegalArgumentException("threshold " + threshold + " (expected a finite number)");
        }
    }

    /** Returns the indices of the selected labels by descending score; in a tie, the lower index comes first. */
    public int[] select(double[] scores) {
        List<Integer> selected = new ArrayList<>();
        int best = 0;
        for (int label = 0; label < scores.length; label++) {
            if (scores[label] >= threshold) {
                selected.add(label);
            }
            if (scores[label] > scores[best]) {
                best = label;
            }
        }
        if (selected.isEmpty() && atLeastOne) {
            return new int[] {best};
        }
        selected.sort(Comparator.comparingDouble(label -> -scores[label]));
        return selected.stream().mapToInt(Integer::intValue).toArray();
    }
}
