package org.parasift.train.internal.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.parasift.train.internal.topic.HeldOutTopics.Scored;

class HeldOutTopicsTest {
    private static final int FOLDS = 5;

    /** Returns 40 articles of each class, whose probabilities overlap. */
    private static List<Scored> articles() {
        List<Scored> articles = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            articles.add(new Scored(i % FOLDS, i, true, OptionalDouble.of(0.3 + 0.015 * i)));
            articles.add(new Scored(i % FOLDS, 100 + i, false, OptionalDouble.of(0.05 + 0.01 * i)));
        }
        return articles;
    }

    @Test
    void copiesOfAMislabelledArticleCountOnce() {
        List<Scored> articles = articles();
        Scored mislabelled = new Scored(0, 999, true, OptionalDouble.of(0.01));
        articles.add(mislabelled);
        OperatingPoint once = new HeldOutTopics(articles, FOLDS).at(0.97);
        articles.addAll(List.of(mislabelled, mislabelled, mislabelled));
        HeldOutTopics copied = new HeldOutTopics(articles, FOLDS);
        assertThat(copied.support()).isEqualTo(41);
        assertThat(copied.at(0.97).threshold()).isEqualTo(once.threshold()).isGreaterThan(0.2);
        assertThat(copied.at(0.97).lost()).isEqualTo(once.lost() + 3);
    }

    @Test
    void uncheckedArticlesAreKeptAndSupportNoRecall() {
        List<Scored> articles = articles();
        OperatingPoint before = new HeldOutTopics(articles, FOLDS).at(0.99);
        for (int i = 0; i < 100; i++) {
            articles.add(new Scored(i % FOLDS, 200 + i, true, OptionalDouble.empty()));
        }
        HeldOutTopics heldOut = new HeldOutTopics(articles, FOLDS);
        assertThat(heldOut.defaultRecall()).isEqualTo(0.97);
        assertThat(heldOut.at(0.99)).isEqualTo(before);
        assertThat(before.supported()).isFalse();
    }

    @Test
    void higherThresholdsLoseMoreAndKeepFewer() {
        HeldOutTopics heldOut = new HeldOutTopics(articles(), FOLDS);
        List<OperatingPoint> points = heldOut.around(heldOut.at(0.93));
        assertThat(points).map(OperatingPoint::recall).containsExactly(0.99, 0.97, 0.95, 0.93, 0.9, 0.8);
        assertThat(points).map(OperatingPoint::lost).isSorted();
        assertThat(points).map(point -> -point.offTopicKept()).isSorted();
        assertThat(points).map(OperatingPoint::supported).containsExactly(false, true, true, true, true, true);
    }
}
