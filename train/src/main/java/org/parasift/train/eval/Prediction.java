package org.parasift.train.eval;

import java.util.List;
import java.util.Objects;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.train.corpus.Example;

/**
 * The output of a classifier or baseline for a labelled row.
 *
 * @param example the row, with its actual label
 * @param label the predicted label
 * @param probabilities the probability of each label, in the order of the evaluation's labels
 */
public record Prediction(Example example, String label, List<Double> probabilities) {
    public Prediction {
        Objects.requireNonNull(label, "label");
        probabilities = List.copyOf(probabilities);
    }

    /** Returns whether the predicted label differs from the actual one. */
    public boolean isWrong() {
        return !label.equals(example.label());
    }

    /**
     * Replaces the predicted label with the one implied by a policy's drop threshold.
     *
     * @param labels the labels, in the order of the probabilities
     * @param policy the thresholds
     * @return the new prediction, or this one unless the labels are the policy's drop label and one other
     */
    public Prediction decided(List<String> labels, DecisionPolicy policy) {
        int dropped = labels.indexOf(policy.dropLabel());
        if (labels.size() != 2 || dropped < 0) {
            return this;
        }
        boolean drop = policy.decide(probabilities.get(dropped)) == Decision.DROP;
        String decided = labels.get(drop ? dropped : 1 - dropped);
        return decided.equals(label) ? this : new Prediction(example, decided, probabilities);
    }
}
