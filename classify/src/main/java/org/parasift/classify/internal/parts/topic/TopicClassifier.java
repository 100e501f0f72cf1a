package org.parasift.classify.internal.parts.topic;

import java.util.List;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.parts.language.LanguageGroup;
import org.parasift.classify.internal.parts.language.LanguageIdentifier;
import org.parasift.features.internal.sparse.IdfTable;

/**
 * The weights and thresholds of a topic model. Immutable and thread-safe; {@link TopicScorer} applies them.
 *
 * @param weights the word model
 * @param idf the inverse document frequencies of its words
 * @param subwords the multilingual part, or null if the model reads the whole text, and only in English
 * @param threshold the probability below which an article is off-topic
 * @param review the probability below which an article is marked for review
 * @param correction what a user's labels change; its terms belong to this model's vocabulary
 */
public record TopicClassifier(
        LinearWeights weights,
        IdfTable idf,
        @Nullable SubwordModel subwords,
        double threshold,
        double review,
        TopicCorrection correction) {
    public TopicClassifier {
        if (weights.outputs() != 1) {
            throw new IllegalArgumentException("topic model with " + weights.outputs() + " outputs (expected 1)");
        }
        if (!(threshold >= 0 && threshold <= 1 && review >= 0 && review <= 1)) {
            throw new IllegalArgumentException(
                    "topic threshold " + threshold + ", review threshold " + review + " (expected 0 to 1)");
        }
    }

    /** Returns a copy with another multilingual part. */
    public TopicClassifier with(@Nullable SubwordModel other) {
        return new TopicClassifier(weights, idf, other, threshold, review, correction);
    }

    /** Returns a copy with other thresholds. */
    public TopicClassifier withThresholds(double newThreshold, double newReview) {
        return new TopicClassifier(weights, idf, subwords, newThreshold, newReview, correction);
    }

    /** Returns a copy with another correction. */
    public TopicClassifier withCorrection(TopicCorrection other) {
        return new TopicClassifier(weights, idf, subwords, threshold, review, other);
    }

    /** Creates a scorer for one thread. */
    public TopicScorer scorer() {
        return new TopicScorer(weights, idf, subwords);
    }

    /** Returns whether the model has a multilingual part. */
    public boolean isMultilingual() {
        return subwords != null;
    }

    /** Returns whether the model can check articles in a language. */
    public boolean supports(String language) {
        return subwords == null ? language.equals(LanguageIdentifier.ENGLISH) : subwords.supports(language);
    }

    /** Returns the groups whose articles the model checks even if their exact language is unclear. */
    public List<LanguageGroup> languageGroups() {
        return subwords == null ? List.of() : subwords.groups();
    }

    /** Returns the status and probability for the log-odds of the topic. */
    public Topic topic(double logit) {
        return new Topic(status(logit), OptionalDouble.of(Logistic.of(logit)));
    }

    /** Applies the thresholds to the log-odds of the topic. */
    public Topic.Status status(double logit) {
        double probability = Logistic.of(logit);
        if (probability < threshold) {
            return Topic.Status.OFF_TOPIC;
        }
        return probability < review ? Topic.Status.REVIEW : Topic.Status.ON_TOPIC;
    }
}
