package org.parasift.train.internal.tuning;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.topic.TopicCorrection;
import org.parasift.classify.internal.parts.topic.TopicFilter;
import org.parasift.classify.internal.parts.topic.TopicModel;

/** Gives two models the same topic filter. A filter that drops whole articles would otherwise decide their comparison. */
public final class TopicSetting {
    /** The manifest key that describes what fine-tuning did to the filter. */
    public static final String KEY = "fineTuning.topic";

    private TopicSetting() {}

    /** Says what fine-tuning did to a model's filter, and with what effect. The list is empty for other models. */
    public static List<String> describe(Model model) {
        List<String> lines = new ArrayList<>();
        if (model.manifest().containsKey(KEY)) {
            lines.add(model.manifest().getOrDefault(KEY, ""));
            TopicCounts.of(model.manifest()).ifPresent(counts -> lines.addAll(counts.lines()));
        }
        return lines;
    }

    /** Gives a starting model the correction of a model that was fine-tuned from it. */
    public static Model correctedLike(Model tuned, Model base) {
        return correction(tuned).equals(correction(base))
                ? base
                : NewsModel.of(base).withTopicCorrection(correction(tuned));
    }

    public static TopicCorrection correction(Model model) {
        return NewsModel.topicOf(model).map(TopicModel::correction).orElse(TopicCorrection.NONE);
    }

    /** Turns the filter of a fold on or off like that of the model of all folds, whose correction it must not see. */
    public static Model ofFold(Model fold, Model all) {
        if (!all.judgesSubject() || fold.judgesSubject()) {
            return all.judgesSubject() ? fold : fold.anySubject();
        }
        TopicFilter enabled = new TopicFilter(NewsModel.topicOf(fold).orElseThrow(), true);
        return NewsModel.of(fold).withParts(parts -> parts.withTopic(enabled));
    }
}
