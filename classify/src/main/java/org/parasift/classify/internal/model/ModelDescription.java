package org.parasift.classify.internal.model;

import java.util.StringJoiner;
import org.parasift.classify.Model;
import org.parasift.classify.internal.text.LabelList;

/** Describes a model in one line: {@code Model[network; labels: on-topic, spam; drops: spam; topic: geopolitics]}. */
final class ModelDescription {
    private ModelDescription() {}

    static String of(Engine engine, Model model, boolean isCleaner) {
        StringJoiner parts = new StringJoiner("; ", "Model[", "]");
        parts.add(engine.description() + (engine.common().tuning() == null ? "" : ", fine-tuned"));
        parts.add("labels: " + LabelList.of(model.labels()));
        if (isCleaner) {
            parts.add("drops: " + String.join(", ", model.dropLabels()));
        }
        if (engine.filtersTopic()) {
            parts.add("topic: "
                    + engine.newsParts()
                            .topicModel()
                            .map(ModelDescription::topic)
                            .orElse("geopolitics"));
        }
        if (!model.templates().isEmpty()) {
            parts.add("site templates: " + model.templates().list().size());
        }
        return parts.toString();
    }

    private static String topic(TopicModel model) {
        return model.name() + (model.correction().isEmpty() ? "" : ", corrected");
    }
}
