package org.parasift.classify;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.LanguageIdentifier;
import org.parasift.features.ArticleWords;
import org.parasift.features.Idf;
import org.parasift.features.Page;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

/**
 * Estimates the probability that an article is about a topic, by logistic regression on its words and title. Models of format
 * version 4 add a second regression on pretrained vectors, which must agree before an article is dropped and which also covers
 * other languages. Immutable and thread-safe.
 *
 * @see Model#withTopicModel
 */
public final class TopicModel {
    private static final String DEFAULT_NAME = "geopolitics";

    private final String name;
    private final @Nullable SubwordModel subwords;
    private final LinearWeights weights;
    private final Idf idf;
    private final double threshold;
    private final double review;

    private TopicModel(
            LinearWeights weights,
            Idf idf,
            double threshold,
            double review,
            String name,
            @Nullable SubwordModel subwords) {
        if (weights.outputs() != 1) {
            throw new IllegalArgumentException("topic model with " + weights.outputs() + " outputs (expected 1)");
        }
        if (!(threshold >= 0 && threshold <= 1 && review >= 0 && review <= 1)) {
            throw new IllegalArgumentException(
                    "topic threshold " + threshold + ", review threshold " + review + " (expected 0 to 1)");
        }
        this.name = name;
        this.subwords = subwords;
        this.weights = weights;
        this.idf = idf;
        this.threshold = threshold;
        this.review = review;
    }

    /**
     * Creates a model over the vectors of {@link ArticleWords}. Positive weights indicate the topic.
     *
     * @param bias the intercept
     * @param keys distinct feature keys, in any order
     * @param weights one weight per key
     * @param idf the inverse document frequencies
     * @param threshold the probability below which an article is off-topic
     * @param review the probability below which an article is marked for review
     * @return the model
     */
    public static TopicModel of(double bias, long[] keys, double[] weights, Idf idf, double threshold, double review) {
        return of(LinearWeights.sorted(new double[] {bias}, keys, weights), idf, threshold, review);
    }

    private static TopicModel of(LinearWeights weights, Idf idf, double threshold, double review) {
        return new TopicModel(weights.sharing(idf), idf, threshold, review, DEFAULT_NAME, null);
    }

    /**
     * Classifies all paragraphs of an article, even if its language is not supported.
     *
     * @param article the article
     * @param title its title, or an empty string
     * @return the topic
     */
    public Topic classify(Article article, String title) {
        Page page = new Page();
        page.open(article, Tokenizer.standard());
        String language = subwords == null ? "" : TopicScorer.language(page, title, paragraph -> true);
        if (subwords != null && language.equals(LanguageIdentifier.UNDETERMINED)) {
            language = subwords.wordLanguage();
        }
        return topic(scorer().logit(page, title, paragraph -> true, language));
    }

    /** {@return the name of the topic; {@code geopolitics} unless the model was {@linkplain #named named}} */
    public String name() {
        return name;
    }

    /**
     * Names the topic.
     *
     * @param topic the name, for messages and reports
     * @return a copy with this name
     */
    public TopicModel named(String topic) {
        return new TopicModel(weights, idf, threshold, review, topic, subwords);
    }

    /**
     * Adds a model over pretrained vectors. Languages are ISO 639-1 codes.
     *
     * @param second the model
     * @param language the language of the word model; articles in it are scored by both models
     * @param margins the other languages to check, each with a number that is added to the log-odds of {@code second}
     * @return a copy that combines both models
     */
    public TopicModel withSubwords(SubwordWeights second, String language, Map<String, Double> margins) {
        return new TopicModel(
                weights, idf, threshold, review, name, new SubwordModel(second, language, new TreeMap<>(margins)));
    }

    /** {@return the probability of the topic below which an article is off-topic} */
    public double threshold() {
        return threshold;
    }

    /** {@return the probability of the topic below which an article is marked for review} */
    public double review() {
        return review;
    }

    /**
     * Changes the threshold. Lower values keep more articles.
     *
     * @param probability the probability of the topic below which an article is off-topic
     * @return a copy with this threshold
     * @throws IllegalArgumentException if the probability is not between 0 and 1
     */
    public TopicModel withThreshold(double probability) {
        return withThresholds(probability, review);
    }

    /**
     * Changes both thresholds.
     *
     * @param drop the probability below which an article is off-topic
     * @param uncertain the probability below which an article is marked for review
     * @return a copy with these thresholds
     * @throws IllegalArgumentException if a probability is not between 0 and 1
     */
    public TopicModel withThresholds(double drop, double uncertain) {
        return new TopicModel(weights, idf, drop, uncertain, name, subwords);
    }

    TopicScorer scorer() {
        return new TopicScorer(weights, idf, subwords);
    }

    /** Returns the multilingual part. Models without one read the whole text, and only in English. */
    Optional<SubwordModel> subwords() {
        return Optional.ofNullable(subwords);
    }

    /** Returns a copy that checks only the language of its word model. */
    TopicModel inOneLanguage() {
        return subwords == null ? this : withSubwords(subwords.weights(), subwords.wordLanguage(), Map.of());
    }

    /** Returns whether the model has parts that require format version 4. */
    boolean hasExtension() {
        return subwords != null || !name.equals(DEFAULT_NAME);
    }

    void writeExtension(ModelWriter to) throws IOException {
        to.writeText(name);
        to.writeBoolean(subwords != null);
        if (subwords != null) {
            subwords.write(to);
        }
    }

    TopicModel readExtension(ModelReader from) {
        String topic = from.readText("topic name");
        SubwordModel second = from.readChoice(2, "subword model") == 1 ? SubwordModel.read(from) : null;
        return new TopicModel(weights, idf, threshold, review, topic, second);
    }

    Topic topic(double logit) {
        return new Topic(status(logit), OptionalDouble.of(Link.logistic(logit)));
    }

    Topic.Status status(double logit) {
        double probability = Link.logistic(logit);
        return probability < threshold
                ? Topic.Status.OFF_TOPIC
                : probability < review ? Topic.Status.REVIEW : Topic.Status.ON_TOPIC;
    }

    void write(ModelWriter to) throws IOException {
        to.writeDouble(threshold);
        to.writeDouble(review);
        WeightSections.writeIdf(idf, to);
        WeightSections.writeWeights(weights, Optional.of(idf), true, to);
    }

    static TopicModel read(ModelReader from) {
        double threshold = from.readDouble("topic threshold");
        double review = from.readDouble("topic review threshold");
        Idf idf = WeightSections.readIdf(from);
        return of(WeightSections.readWeights(from, Optional.of(idf)), idf, threshold, review);
    }
}
