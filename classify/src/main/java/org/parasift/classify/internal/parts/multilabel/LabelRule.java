package org.parasift.classify.internal.parts.multilabel;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.FixedThresholds;

/**
 * Selects the labels of a text from their scores.
 *
 * @param threshold the score from which a label applies
 * @param atLeastOne whether a text that reaches the threshold for no label gets its highest-scoring one
 * @param fixed the probabilities that alone decide about some labels
 */
public record LabelRule(double threshold, boolean atLeastOne, FixedThresholds fixed) {
    public LabelRule {
        if (!Double.isFinite(threshold)) {
            throw new IllegalArgumentException("threshold " + threshold + " (expected a finite number)");
        }
    }

    /** Creates a rule without fixed thresholds. */
    public LabelRule(double threshold, boolean atLeastOne) {
        this(threshold, atLeastOne, FixedThresholds.NONE);
    }

    public LabelRule withFixed(FixedThresholds other) {
        return new LabelRule(threshold, atLeastOne, other);
    }

    /**
     * Returns the indices of the selected labels, ordered as by {@link #select(double[])}.
     *
     * @param probability converts a score to the probability that a fixed threshold applies to
     */
    public int[] select(double[] scores, DoubleUnaryOperator probability) {
        int[] byScore = select(scores);
        if (fixed.isEmpty()) {
            return byScore;
        }
        IntStream reached = IntStream.range(0, scores.length)
                .filter(label -> fixed.has(label) && probability.applyAsDouble(scores[label]) >= fixed.of(label));
        return IntStream.concat(Arrays.stream(byScore).filter(label -> !fixed.has(label)), reached)
                .boxed()
                .sorted(Comparator.<Integer>comparingDouble(label -> -scores[label])
                        .thenComparing(Comparator.naturalOrder()))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    /**
     * Returns the indices of the labels that are selected without the fixed thresholds, by descending score. In a tie, the
     * lower index comes first.
     */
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
