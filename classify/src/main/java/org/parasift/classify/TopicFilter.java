package org.parasift.classify;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.parasift.features.ArticleWords;
import org.parasift.features.Page;

/**
 * Decides the topic of an article. An off-topic article gives each of its paragraphs a minimum spam score, so that a
 * paragraph's probability still shows whether it is dropped. The paragraphs' own scores do not change.
 *
 * @param enabled false if the topic is only reported
 */
record TopicFilter(TopicModel model, boolean enabled) {
    /** The score of an article just below the threshold: a spam probability of 0.9. */
    private static final double OFF_TOPIC = 2.2;

    /** Bounds log-odds, which are infinite for probabilities of 0 and 1. */
    private static final double LIMIT = 30;

    void write(ModelWriter to) throws IOException {
        to.writeByte(enabled ? 1 : 0);
        model.write(to);
    }

    static TopicFilter read(ModelReader from) {
        boolean enabled = from.readChoice(2, "topic filter") == 1;
        return new TopicFilter(TopicModel.read(from), enabled);
    }

    /** Holds the topic of the open article, computed on first use. Owned by one thread. */
    static final class State {
        private final TopicFilter filter;
        private final Page page;
        private final ArticleWords words = new ArticleWords();
        private final double[] scratch = new double[1];
        private final double bias;
        private String title = "";
        private double logit = Double.NaN;
        private Topic.Status status = Topic.Status.NOT_CHECKED;

        State(TopicFilter filter, Page page) {
            this.filter = filter;
            this.page = page;
            double threshold = filter.model.threshold();
            this.bias = OFF_TOPIC + Math.max(-LIMIT, Math.min(LIMIT, StrictMath.log(threshold / (1 - threshold))));
        }

        /** Discards the result because the page holds another article. */
        void reset(String newTitle) {
            title = newTitle;
            logit = Double.NaN;
        }

        Topic topic() {
            compute();
            return filter.model.topic(logit);
        }

        /** Returns whether the filter marks the article for review. */
        boolean isUncertain() {
            return filter.enabled && compute() == Topic.Status.REVIEW;
        }

        /** Returns the log-odds of spam that the topic alone gives each paragraph. */
        double score() {
            return compute() == Topic.Status.OFF_TOPIC ? bias - logit : -LIMIT;
        }

        List<Reason> reasons() {
            return new ArrayList<>(
                    compute() == Topic.Status.OFF_TOPIC
                            ? List.of(new Reason("bias", 1, bias), new Reason("topic", Link.logistic(logit), -logit))
                            : List.of(new Reason("bias", 1, -LIMIT)));
        }

        private Topic.Status compute() {
            if (Double.isNaN(logit)) {
                logit = filter.model.logit(page, title, words, scratch);
                status = filter.model.status(logit);
            }
            return status;
        }
    }
}
