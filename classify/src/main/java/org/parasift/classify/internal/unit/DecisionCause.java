package org.parasift.classify.internal.unit;

/**
 * The threshold or safeguard that made a decision. A pass that changes a decision records one, unless it marks the unit for
 * review with a basis that says why, such as an unknown language or a doubtful topic.
 */
public enum DecisionCause {
    /** The model's thresholds. */
    THRESHOLDS,
    /** The thresholds for the markup model, which fine-tuning does not move. */
    MARKUP_THRESHOLDS,
    /** The drop threshold for an off-topic article, which the user's threshold does not move. */
    TOPIC_THRESHOLD,
    /** The drop threshold that a tree model has for the parts of a line. */
    SEGMENT_THRESHOLD,
    /** The safeguard for a headline, flash or post without an article. */
    SHORT_TEXT,
    /** The safeguard for a block that the markup model is certain is story text. */
    STORY_MARKUP,
    /** The safeguard for the only segment that remains of a kept line. */
    LAST_SEGMENT,
    /** A site template. */
    TEMPLATE
}
