package org.parasift.train.eval;

import java.util.List;
import java.util.Objects;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Verdict;
import org.parasift.train.corpus.Example;

/**
 * The output of a classifier or baseline for a labelled row. The classifier's decision rules can override its thresholds, for
 * example to keep a text that has only one line, so a decision must come from {@link #decision} and not from the probability.
 *
 * @param example the row, with its actual label
 * @param label the predicted label
 * @param probabilities the probability of each label, in the order of the evaluation's labels
 * @param mildest the mildest decision that the rules allow
 * @param harshest the harshest decision that the rules allow
 */
public record Prediction(
        Example example, String label, List<Double> probabilities, Decision mildest, Decision harshest) {
    public Prediction {
        Objects.requireNonNull(label, "label");
        probabilities = List.copyOf(probabilities);
    }

    /** Creates a prediction whose decision depends only on the thresholds. */
    public Prediction(Example example, String label, List<Double> probabilities) {
        this(example, label, probabilities, Decision.KEEP, Decision.DROP);
    }

    /** Converts a verdict that was made with the given thresholds. A label that the verdict lacks gets probability 0. */
    static Prediction of(Example example, Verdict verdict, List<String> labels, DecisionPolicy policy) {
        Decision actual = verdict.decision();
        int override = actual.compareTo(policy.decide(verdict.probability(policy.dropLabel())));
        boolean fixed = verdict.basis().isUnreadable();
        return new Prediction(
                example,
                verdict.label(),
                labels.stream().map(verdict::probability).toList(),
                fixed || override > 0 ? actual : Decision.KEEP,
                fixed || override < 0 ? actual : Decision.DROP);
    }

    public static List<Example> examples(List<Prediction> predictions) {
        return predictions.stream().map(Prediction::example).toList();
    }

    /** Returns whether the predicted label differs from the actual one. */
    public boolean isWrong() {
        return !label.equals(example.label());
    }

    /** Returns false if a rule protects the row from being dropped; see {@link Evaluation#forAnyThreshold}. */
    public boolean droppable() {
        return harshest == Decision.DROP;
    }

    /** Returns a copy with another output, such as a calibrated one, under the same rules. */
    public Prediction with(String otherLabel, List<Double> otherProbabilities) {
        return new Prediction(example, otherLabel, otherProbabilities, mildest, harshest);
    }

    /**
     * Applies thresholds and rules. With the classifier's own thresholds, the result is exactly what cleaning does. The
     * labels must be in the order of the probabilities.
     */
    public Decision decision(List<String> labels, DecisionPolicy policy) {
        int drop = labels.indexOf(policy.dropLabel());
        Decision decision = drop < 0 ? Decision.KEEP : policy.decide(probabilities.get(drop));
        return decision.compareTo(mildest) < 0 ? mildest : decision.compareTo(harshest) > 0 ? harshest : decision;
    }

    /**
     * Returns a copy with the label that the {@link #decision} implies, or this prediction unless the labels, given in
     * the order of the probabilities, are the policy's drop label and one other.
     */
    public Prediction decided(List<String> labels, DecisionPolicy policy) {
        int drop = labels.indexOf(policy.dropLabel());
        if (labels.size() != 2 || drop < 0) {
            return this;
        }
        return with(labels.get(decision(labels, policy) == Decision.DROP ? drop : 1 - drop), probabilities);
    }
}
