package org.parasift.classify;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalDouble;
import org.parasift.features.ArticleWords;
import org.parasift.features.Idf;
import org.parasift.features.Page;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

/**
 * Estimates the probability that an English article is about geopolitics, by logistic regression on its words and title.
 * Immutable and thread-safe.
 *
 * @see Model#withTopicModel
 */
public final class TopicModel {
    private final LinearWeights weights;
    private final Idf idf;
    private final double threshold;
    private final double review;

    private TopicModel(LinearWeights weights, Idf idf, double threshold, double review) {
        if (weights.outputs() != 1) {
            throw new IllegalArgumentException("topic model with " + weights.outputs() + " outputs (expected 1)");
        }
        if (!(threshold >= 0 && threshold <= 1 && review >= 0 && review <= 1)) {
            throw new IllegalArgumentException(
                    "topic threshold " + threshold + ", review threshold " + review + " (expected 0 to 1)");
        }
        this.weights = weights;
        this.idf = idf;
        this.threshold = threshold;
        this.review = review;
    }

    /**
     * Creates a model over the vectors of {@link ArticleWords}. Positive weights indicate geopolitics.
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
        return new TopicModel(
                LinearWeights.sorted(new double[] {bias}, keys, weights).sharing(idf), idf, threshold, review);
    }

    /**
     * Classifies an article without checking its language.
     *
     * @param article the article
     * @param title its title, or an empty string
     * @return the topic
     */
    public Topic classify(Article article, String title) {
        Page page = new Page();
        page.open(article, Tokenizer.standard());
        return topic(logit(page, title, new ArticleWords(), new double[1]));
    }

    /** {@return the probability of geopolitics below which an article is off-topic} */
    public double threshold() {
        return threshold;
    }

    /** {@return the probability of geopolitics below which an article is marked for review} */
    public double review() {
        return review;
    }

    /**
     * Changes the threshold. Lower values keep more articles.
     *
     * @param probability the probability of geopolitics below which an article is off-topic
     * @return a copy with this threshold
     * @throws IllegalArgumentException if the probability is not between 0 and 1
     */
    public TopicModel withThreshold(double probability) {
        return new TopicModel(weights, idf, probability, review);
    }

    /** Computes the log-odds of geopolitics without allocating. */
    double logit(Page page, String title, ArticleWords words, double[] scratch) {
        weights.score(words.weigh(page, title, idf), scratch);
        return scratch[0];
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
        return new TopicModel(WeightSections.readWeights(from, Optional.of(idf)).sharing(idf), idf, threshold, review);
    }
}
