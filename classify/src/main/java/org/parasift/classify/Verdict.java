package org.parasift.classify;

import org.parasift.text.Paragraph;

/**
 * Holds the prediction for a paragraph.
 *
 * @param paragraph the paragraph's position in its article
 * @param label the predicted label: the most probable one, unless the model has {@linkplain ParagraphClassifier#withThreshold thresholds};
 *     empty for a {@linkplain ParagraphClassifier#classifyText(String) blank text}
 * @param probability the probability of that label
 * @param decision the result of the model's {@link DecisionPolicy}
 * @param probabilities the probabilities of all labels
 * @param basis the evidence or safeguard behind the prediction
 */
public record Verdict(
        Paragraph paragraph,
        String label,
        double probability,
        Decision decision,
        Probabilities probabilities,
        Basis basis) {
    /**
     * Creates a prediction with {@link Basis#PARAGRAPH}.
     *
     * @param paragraph the paragraph's position in its article
     * @param label the predicted label
     * @param probability the probability of that label
     * @param decision the decision
     * @param probabilities the probabilities of all labels
     */
    public Verdict(
            Paragraph paragraph, String label, double probability, Decision decision, Probabilities probabilities) {
        this(paragraph, label, probability, decision, probabilities, Basis.PARAGRAPH);
    }

    /**
     * Returns the probability of any label.
     *
     * @param ofLabel the label
     * @return its probability, or 0 if the model has no such label
     */
    public double probability(String ofLabel) {
        return probabilities.of(ofLabel);
    }

    /** Returns a text such as {@code spam 0.998 (DROP)}, or {@code sport 0.934} if other labels are simply kept. */
    @Override
    public String toString() {
        String prediction = label.isEmpty() ? "no label" : Probabilities.format(label, probability);
        boolean isCleaning = decision != Decision.KEEP || probabilities.labels().contains("on-topic");
        return isCleaning ? prediction + " (" + decision + ")" : prediction;
    }
}
