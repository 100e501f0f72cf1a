package org.parasift.classify;

/** Sets or revises the decision for a scored paragraph of a text or web page. {@code Generation} lists each model's rules. */
enum DecisionRule {
    /** Applies the model's review and drop thresholds. */
    THRESHOLDS {
        @Override
        void apply(ParagraphResult result, DecisionPolicy policy) {
            result.decision =
                    Double.isNaN(result.dropProbability) ? Decision.KEEP : policy.decide(result.dropProbability);
        }
    },

    /** Marks text in an unsupported language for review. */
    UNKNOWN_LANGUAGE {
        @Override
        void apply(ParagraphResult result, DecisionPolicy policy) {
            if (result.basis == Basis.UNKNOWN_LANGUAGE) {
                result.decision = Decision.REVIEW;
            }
        }
    },

    /** Keeps a paragraph for review if only a linear model's bias would drop it. */
    UNKNOWN_WORDS {
        @Override
        void apply(ParagraphResult result, DecisionPolicy policy) {
            if (result.decision == Decision.DROP && !result.knowsFeatures) {
                result.decision = Decision.REVIEW;
                result.basis = Basis.UNKNOWN_WORDS;
            }
        }
    },

    /** Attributes a decision to the article's topic if the paragraph's own probability would give another one. */
    OFF_TOPIC {
        @Override
        void apply(ParagraphResult result, DecisionPolicy policy) {
            if ((result.decision == Decision.DROP || result.fromMarkup)
                    && policy.decide(result.ownDropProbability) != result.decision) {
                result.basis = Basis.SUBJECT;
            }
        }
    },

    /** Requires more certainty to drop a text of one line, because a headline without its article looks like a teaser. */
    SINGLE_LINE {
        @Override
        void apply(ParagraphResult result, DecisionPolicy policy) {
            if (result.singleLine && isDoubtfulDrop(result, result.dropProbability)) {
                result.decision = Decision.REVIEW;
            }
        }
    },

    /** Marks the kept paragraphs of an article with an uncertain topic for review. */
    UNCERTAIN_TOPIC {
        @Override
        void apply(ParagraphResult result, DecisionPolicy policy) {
            if (result.decision == Decision.KEEP && result.uncertainTopic) {
                result.decision = Decision.REVIEW;
                result.basis = Basis.SUBJECT;
            }
        }
    },

    /** Keeps a block for review if the markup model is certain that it is story text and the text model is not certain. */
    DISPUTED_BLOCK {
        @Override
        void apply(ParagraphResult result, DecisionPolicy policy) {
            if (result.markupStoryProbability >= CERTAIN
                    && isDoubtfulDrop(result, result.probabilities[result.label])) {
                result.decision = Decision.REVIEW;
            }
        }
    };

    /** The probability from which a model counts as certain. */
    private static final double CERTAIN = 0.9;

    abstract void apply(ParagraphResult result, DecisionPolicy policy);

    private static boolean isDoubtfulDrop(ParagraphResult result, double probability) {
        return result.decision == Decision.DROP && result.basis == Basis.PARAGRAPH && probability < CERTAIN;
    }
}
