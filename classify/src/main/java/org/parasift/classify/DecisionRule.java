package org.parasift.classify;

/**
 * Decides a scored paragraph of a text or web page: by the model's thresholds, then by safeguards against weak evidence.
 *
 * @param guardsSingleLine whether {@link FixedRule#SINGLE_LINE} applies
 */
record DecisionRule(DecisionPolicy policy, boolean guardsSingleLine) {
    /** The probability from which a model counts as certain. */
    private static final double CERTAIN = 0.9;

    /** Sets the decision, revises the basis, and returns the same result. */
    ParagraphResult apply(ParagraphResult result) {
        result.decision = Double.isNaN(result.dropProbability) ? Decision.KEEP : policy.decide(result.dropProbability);
        if (result.basis == Basis.UNKNOWN_LANGUAGE) {
            result.decision = Decision.REVIEW;
        }
        // Only a linear model's bias would drop the paragraph.
        if (result.decision == Decision.DROP && !result.knowsFeatures) {
            result.decision = Decision.REVIEW;
            result.basis = Basis.UNKNOWN_WORDS;
        }
        // The topic decides if the paragraph's own probability would give another decision.
        if ((result.decision == Decision.DROP || result.fromMarkup)
                && policy.decide(result.ownDropProbability) != result.decision) {
            result.basis = Basis.SUBJECT;
        }
        // A headline without its article looks like a teaser.
        if (guardsSingleLine && result.singleLine && isDoubtfulDrop(result, result.dropProbability)) {
            result.decision = Decision.REVIEW;
        }
        if (result.decision == Decision.KEEP && result.uncertainTopic) {
            result.decision = Decision.REVIEW;
            result.basis = Basis.SUBJECT;
        }
        // The markup model is certain that a block is story text, and the text model is not certain that it is spam.
        if (result.markupStoryProbability >= CERTAIN && isDoubtfulDrop(result, result.probabilities[result.label])) {
            result.decision = Decision.REVIEW;
        }
        return result;
    }

    private static boolean isDoubtfulDrop(ParagraphResult result, double probability) {
        return result.decision == Decision.DROP && result.basis == Basis.PARAGRAPH && probability < CERTAIN;
    }
}
