package org.parasift.classify;

import java.util.Objects;

/**
 * Converts a probability to a decision. A model without the label {@code dropLabel} keeps everything.
 *
 * @param dropLabel the label of paragraphs to remove
 * @param review the probability of {@code dropLabel} at or above which a paragraph is marked for review
 * @param drop the probability at or above which it is dropped
 */
public record DecisionPolicy(String dropLabel, double review, double drop) {
    /** Drops paragraphs with a spam probability of 0.5 or more, and marks none for review. */
    public static final DecisionPolicy STANDARD = new DecisionPolicy("spam", 0.5, 0.5);

    /**
     * Creates a policy.
     *
     * @param dropLabel the label of paragraphs to remove
     * @param review the review threshold
     * @param drop the drop threshold
     * @throws IllegalArgumentException unless {@code 0 <= review <= drop <= 1}
     */
    public DecisionPolicy {
        Objects.requireNonNull(dropLabel, "dropLabel");
        if (!(review >= 0 && review <= drop && drop <= 1)) {
            throw new IllegalArgumentException(
                    "review from " + review + ", drop from " + drop + " (expected 0 <= review <= drop <= 1)");
        }
    }

    /**
     * Applies the thresholds.
     *
     * @param probability the probability of {@code dropLabel}
     * @return the decision
     */
    public Decision decide(double probability) {
        return probability < review ? Decision.KEEP : probability < drop ? Decision.REVIEW : Decision.DROP;
    }
}
