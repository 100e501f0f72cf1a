package org.parasift.classify;

import org.jspecify.annotations.Nullable;
import org.parasift.features.FeatureExtractor;

/**
 * The steps from a paragraph to probabilities, in their order. Immutable and thread-safe; {@link ParagraphPredictor} runs
 * them.
 *
 * @param recurring lines that speak for text of the site beside what the scorer knows; null if there are none
 * @param labels how many there are
 * @param topic null if the model has no topic model
 */
record Pipeline(
        FeatureExtractor extractor,
        Scorer scorer,
        @Nullable RecurringLines recurring,
        Link link,
        Calibration calibration,
        int labels,
        @Nullable TopicFilter topic) {
    /** Returns the number of scores: those of the scorer, then the topic score if the filter is enabled. */
    int outputs() {
        return scorer.outputs() + (topic != null && topic.enabled() ? 1 : 0);
    }
}
