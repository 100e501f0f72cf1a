package org.parasift.classify.internal.model;

import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.classify.internal.parts.language.EnglishCheck;
import org.parasift.classify.internal.parts.language.LanguageCheck;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.language.RuleBasedDetector;
import org.parasift.classify.internal.parts.markup.BlockModel;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.parts.topic.TopicClassifier;
import org.parasift.classify.internal.parts.topic.TopicFilter;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.pipeline.DecisionRules;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.classify.internal.score.TextModel;

/** A model that separates story from spam, and reads each paragraph in the context of its article. */
public abstract sealed class NewsEngine extends Engine permits NetworkEngine, NewsTreeEngine {
    private final NewsParts news;
    private final LanguageDetector language;

    NewsEngine(CommonParts common, Scorer scorer, NewsParts news) {
        super(common, scorer);
        this.news = news;
        this.language = news.languageId() != null
                ? news.languageId()
                : new RuleBasedDetector(new LanguageCheck(
                        extractor().tokenizer(), common.knowledge().lexicon()));
    }

    public final NewsParts newsParts() {
        return news;
    }

    public final LanguageDetector languageDetector() {
        return language;
    }

    /** Returns whether the model drops off-topic articles. */
    boolean filtersTopic() {
        TopicFilter topic = news.topic();
        return topic != null && topic.enabled();
    }

    boolean cleansOtherLanguages() {
        return news.otherLanguages() != null;
    }

    // Changes

    abstract NewsEngine with(NewsParts other);

    /** Replaces whatever scores the topic. */
    NewsEngine withTopic(@Nullable TopicFilter other) {
        return with(news.withTopic(other));
    }

    /** Enables another topic model, and discards what depends on the present one. */
    NewsEngine withTopicModel(TopicModel other) {
        return withTopic(new TopicFilter(other, true));
    }

    /** Moves the threshold of the topic model, which must be present. */
    NewsEngine withTopicThreshold(double probability) {
        TopicFilter topic = Objects.requireNonNull(news.topic(), "topic");
        return withTopic(new TopicFilter(topic.model().withThreshold(probability), topic.enabled()));
    }

    final NewsEngine withoutTopicFilter() {
        TopicFilter topic = news.topic();
        return withTopic(topic == null ? null : new TopicFilter(topic.model(), false));
    }

    NewsEngine keepingOtherLanguages() {
        return with(news.inOneLanguage());
    }

    // Prediction

    @Override
    abstract Analyzer analyzer(TextModel text, DecisionRules rules);

    /** The thresholds of a news model are for single texts only. */
    @Override
    final LabelThresholds paragraphThresholds(LabelThresholds stored) {
        return LabelThresholds.NONE;
    }

    /** Returns whether a hand-set rule applies. */
    final boolean uses(FixedRule rule) {
        return !common().omitted().contains(rule);
    }

    final Optional<TopicClassifier> topicClassifier() {
        return Optional.ofNullable(news.topic()).map(filter -> filter.model().classifier());
    }

    /** Returns the separate trees for text in other languages, which only stored models have. */
    final Optional<Supplier<BlockModel>> otherLanguageTrees() {
        return Optional.ofNullable(news.otherLanguages())
                .map(model -> () -> model.get().blocks());
    }

    /** Creates a test for English text, for one thread. */
    final Predicate<String> englishTest() {
        EnglishCheck check = language.englishCheck();
        return text -> !check.measure(text.toCharArray(), 0, text.length()).isOther();
    }

    // File

    @Override
    public int formatVersion() {
        return Math.max(super.formatVersion(), news.formatVersion());
    }

    @Override
    void writeParts(ModelWriter out) throws IOException {
        news.write(fineTuning(), out);
    }
}
