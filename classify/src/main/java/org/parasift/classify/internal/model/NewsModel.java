package org.parasift.classify.internal.model;

import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.parasift.classify.Model;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.parts.topic.TopicCorrection;
import org.parasift.classify.internal.parts.topic.TopicFilter;
import org.parasift.classify.internal.parts.topic.TopicModel;

/** A model that is known to read each paragraph in the context of its article. Immutable. */
public final class NewsModel {
    private final ModelImpl model;
    private final NewsEngine engine;

    private NewsModel(ModelImpl model, NewsEngine engine) {
        this.model = model;
        this.engine = engine;
    }

    /** Returns the view of a model, if it is a news model. */
    public static Optional<NewsModel> find(Model model) {
        ModelImpl own = ModelImpl.of(model);
        return own.engine() instanceof NewsEngine engine ? Optional.of(new NewsModel(own, engine)) : Optional.empty();
    }

    /** Returns the view of a model, and throws {@link IllegalArgumentException} if it is not a news model. */
    public static NewsModel of(Model model) {
        return find(model).orElseThrow(() -> new IllegalArgumentException("this requires a news model, not " + model));
    }

    public NewsParts parts() {
        return engine.newsParts();
    }

    public boolean cleansOtherLanguages() {
        return engine.cleansOtherLanguages();
    }

    /** Changes the optional parts. */
    public ModelImpl withParts(UnaryOperator<NewsParts> change) {
        return model.with(engine.with(change.apply(parts())));
    }

    /** Switches off a hand-set rule. */
    public ModelImpl without(FixedRule rule) {
        return model.with(engine.with(engine.common().without(rule)));
    }

    /** Sets the topic model, and enables the topic filter. */
    public ModelImpl withTopic(TopicModel topic) {
        SortedMap<String, String> manifest = new TreeMap<>(model.manifest());
        manifest.remove("subject", "any");
        return model.rescoredBy(engine.withTopicModel(topic)).withManifest(manifest);
    }

    /** Replaces the correction of the topic model, which must be present. */
    public ModelImpl withTopicCorrection(TopicCorrection correction) {
        TopicFilter corrected = Objects.requireNonNull(parts().topic(), "topic").withCorrection(correction);
        return model.rescoredBy(engine.with(parts().withTopic(corrected)));
    }

    /** Returns the topic model, if a model of any kind has one. */
    public static Optional<TopicModel> topicOf(Model model) {
        return find(model).flatMap(news -> news.parts().topicModel());
    }

    /** Moves the threshold of a model's topic filter, and throws {@link IllegalArgumentException} if it has none. */
    public static ModelImpl withTopicThreshold(Model model, double probability) {
        NewsModel news = find(model)
                .filter(own -> own.parts().topic() != null)
                .orElseThrow(() -> new IllegalArgumentException("the model has no topic filter with a threshold"));
        return news.model.rescoredBy(news.engine.withTopicThreshold(probability));
    }
}
