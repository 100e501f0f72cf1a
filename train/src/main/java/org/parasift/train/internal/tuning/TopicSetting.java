package org.parasift.train.internal.tuning;

import org.parasift.classify.Model;

/** Switches the topic filter of two models alike. A filter that drops whole articles would otherwise decide their comparison. */
public final class TopicSetting {
    /** The manifest key that describes what fine-tuning did to the filter. */
    public static final String KEY = "fineTuning.topic";

    /** Starts the description of a filter that fine-tuning has learned from the labels. */
    public static final String LEARNED = "filter learned";

    private TopicSetting() {}

    /** Returns a model without its topic filter if that of another is off. */
    public static Model like(Model other, Model model) {
        return other.judgesSubject() ? model : model.anySubject();
    }

    /** Gives the model of a fold the topic setting of the one that was fine-tuned on all folds. */
    public static Model ofFold(Model fold, Model all) {
        if (!all.judgesSubject()) {
            return fold.anySubject();
        }
        // A learned filter has seen the fold's test articles. Trees of early releases have no separate topic model.
        boolean isLearned = all.manifest().getOrDefault(KEY, "").startsWith(LEARNED);
        return isLearned ? fold : all.topicModel().map(fold::withTopicModel).orElse(fold);
    }
}
