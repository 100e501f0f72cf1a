package org.parasift.classify.internal.unit;

import java.util.List;
import org.parasift.classify.Explanation;
import org.parasift.classify.Reason;
import org.parasift.classify.Topic;
import org.parasift.classify.Verdict;

/** The topic of an article, and the minimum spam score that it gives the article's units. */
public interface ArticleTopic {
    /** The topic of an article that was not checked, or for which the filter is off. It changes no prediction. */
    ArticleTopic NONE = new ArticleTopic() {
        @Override
        public double minimumScore(UnitScores unit) {
            return Double.NEGATIVE_INFINITY;
        }

        @Override
        public Explanation explain(Verdict verdict, UnitScores unit) {
            throw new IllegalStateException("a topic that was not checked decides no prediction");
        }
    };

    /** Returns the log-odds of spam that the topic alone gives a unit. */
    double minimumScore(UnitScores unit);

    /** Splits {@link #minimumScore} into contributions. */
    Explanation explain(Verdict verdict, UnitScores unit);

    /** Returns the status that the topic model gives the article. */
    default Topic.Status status() {
        return Topic.Status.NOT_CHECKED;
    }

    /**
     * Returns the probability by which the passes score paragraphs, or NaN if the topic was not checked. Allocates nothing.
     * It can differ from that of the {@link #result} if the user has corrected the topic model.
     */
    default double probability() {
        return Double.NaN;
    }

    /** Returns the status with its probability. */
    default Topic result() {
        return Topic.NOT_CHECKED;
    }

    /** Returns the contributions of words to the log-odds of the topic. */
    default List<Reason> words() {
        return List.of();
    }
}
