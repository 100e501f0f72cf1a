package org.parasift.classify.internal.model;

import java.util.Optional;
import java.util.StringJoiner;
import org.parasift.classify.Model;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.classify.internal.text.LabelList;

/** Describes any kind of model. */
public final class ModelDescription {
    private ModelDescription() {}

    /** Returns one line, such as {@code Model[network; labels: on-topic, spam; drops: spam; topic: geopolitics]}. */
    static String of(Engine engine, Model model, boolean isCleaner) {
        StringJoiner parts = new StringJoiner("; ", "Model[", "]");
        parts.add(kind(engine) + (engine.fineTuning().isPresent() ? ", fine-tuned" : ""));
        parts.add("labels: " + LabelList.of(model.labels()));
        if (isCleaner) {
            parts.add("drops: " + String.join(", ", model.dropLabels()));
        }
        if (engine instanceof NewsEngine news && news.filtersTopic()) {
            parts.add("topic: "
                    + news.newsParts().topicModel().map(ModelDescription::topic).orElse("geopolitics"));
        }
        if (!model.templates().isEmpty()) {
            parts.add("site templates: " + model.templates().list().size());
        }
        return parts.toString();
    }

    /** Names the kind in a few words, such as {@code linear, 5120 features}. */
    static String kind(Engine engine) {
        return switch (engine) {
            case LinearEngine linear ->
                "linear, " + linear.featureWeights().orElseThrow().rows() + " features";
            case BoostedEngine _ -> "boosted trees";
            case NetworkEngine _ -> "network";
            case LabelTreeEngine _, NewsTreeEngine _ -> "old tree model";
        };
    }

    private static String topic(TopicModel model) {
        return model.name() + (model.correction().isEmpty() ? "" : ", corrected");
    }

    /** Returns the trees that score paragraphs, if the engine has any. */
    public static Optional<TreeStages> trees(Engine engine) {
        return switch (engine) {
            case BoostedEngine boosted -> Optional.of(boosted.stages());
            case LabelTreeEngine old -> Optional.of(old.stages());
            case NewsTreeEngine old -> Optional.of(old.stages());
            case LinearEngine _, NetworkEngine _ -> Optional.empty();
        };
    }
}
