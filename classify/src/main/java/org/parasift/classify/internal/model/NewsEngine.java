package org.parasift.classify.internal.model;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.classify.internal.parts.language.LanguageCheck;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.language.RuleBasedDetector;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.features.internal.recipe.Extractor;

/** A model that separates story from spam, and reads each paragraph in the context of its article. */
public abstract class NewsEngine extends Engine {
    private final NewsParts news;

    protected NewsEngine(CommonParts common, Scorer scorer, NewsParts news) {
        super(common, scorer);
        this.news = news;
    }

    @Override
    public final NewsParts newsParts() {
        return news;
    }

    public abstract NewsEngine with(NewsParts other);

    /** Replaces whatever scores the topic. */
    protected NewsEngine withTopic(@Nullable TopicFilter other) {
        return with(news.withTopic(other));
    }

    /** Enables another topic model, and discards what depends on the present one. */
    public NewsEngine withTopicModel(TopicModel other) {
        return withTopic(new TopicFilter(other, true));
    }

    /** Moves the threshold of the topic model, which must be present. */
    public NewsEngine withTopicThreshold(double probability) {
        TopicFilter topic = Objects.requireNonNull(news.topic(), "topic");
        return withTopic(new TopicFilter(topic.model().withThreshold(probability), topic.enabled()));
    }

    @Override
    public Engine withoutTopicFilter() {
        TopicFilter topic = news.topic();
        return withTopic(topic == null ? null : new TopicFilter(topic.model(), false));
    }

    @Override
    public Engine keepingOtherLanguages() {
        return with(news.inOneLanguage());
    }

    @Override
    public boolean filtersTopic() {
        TopicFilter topic = news.topic();
        return topic != null && topic.enabled();
    }

    @Override
    public boolean cleansOtherLanguages() {
        return news.otherLanguages() != null;
    }

    /** The thresholds of a news model are for single texts only. */
    @Override
    protected LabelThresholds paragraphThresholds(LabelThresholds stored) {
        return LabelThresholds.NONE;
    }

    @Override
    protected Optional<LanguageDetector> languageDetector(Extractor extractor) {
        LanguageDetector learned = news.languageId();
        if (learned != null) {
            return Optional.of(learned);
        }
        return Optional.of(new RuleBasedDetector(
                new LanguageCheck(extractor.tokenizer(), common().knowledge().lexicon())));
    }
}
