package org.parasift.classify;

import org.jspecify.annotations.Nullable;
import org.parasift.features.FeatureExtractor;

/**
 * Lists the stages from a paragraph to its probabilities. Immutable and thread-safe; {@link ParagraphPredictor} runs them.
 *
 * @param recurring lines known to recur on a site; null if there are none
 * @param labels the number of labels
 * @param topic null if the model has no topic model
 * @param tuning null if the model is not fine-tuned
 */
record Pipeline(
        FeatureExtractor extractor,
        Scorer scorer,
        @Nullable RecurringLines recurring,
        Link link,
        Calibration calibration,
        int labels,
        @Nullable TopicFilter topic,
        @Nullable FineTuning tuning) {
    /** The index of the topic score in a model with {@link Link#EITHER}. */
    static final int SUBJECT = 2;

    /** Returns the number of scores: those of the scorer, then the topic score if the filter is enabled. */
    int outputs() {
        return scorer.outputs() + (topic != null && topic.enabled() ? 1 : 0);
    }
}
