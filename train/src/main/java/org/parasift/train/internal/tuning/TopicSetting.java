package org.parasift.train.internal.tuning;

import org.parasift.classify.Model;
import org.parasift.classify.internal.model.ModelImpl;

/** Switches the topic filter of two models alike. A filter that drops whole articles would otherwise decide their comparison. */
public final class TopicSetting {
    /** The manifest key that describes what fine-tuning did to the filter. */
    public static final String KEY = "fineTuning.topic";

    /** Starts the description of a filter that fine-tuning has learned from the labels. */
    public static final String LEARNED = "filter learned";

    private TopicSetting() {}

    /** Returns whether a model still has the topic filter of the one that it was fine-tuned from. */
    public static boolean keepsFilter(Model tuned) {
        return tuned.judgesSubject() && !tuned.manifest().getOrDefault(KEY, "").startsWith(LEARNED);
    }

    /** Returns a starting model for comparison. Its filter is off if the labels have rejected it. */
    public static Model like(Model tuned, Model base) {
        return keepsFilter(tuned) ? base : base.anySubject();
    }

    /** Gives the model of a fold the topic setting of the one that was fine-tuned on all folds. */
    public static Model ofFold(Model fold, Model all) {
        if (!all.judgesSubject()) {
            return fold.anySubject();
        }
        // A learned filter has seen the fold's test articles. Trees of early releases have no separate topic model.
        return keepsFilter(all)
                ? ModelImpl.of(all)
                        .topicModel()
                        .<Model>map(ModelImpl.of(fold)::withNewsTopic)
                        .orElse(fold)
                : fold;
    }
}
