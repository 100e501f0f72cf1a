package org.parasift.train.internal.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.math.weights.Logistic;

class RecallThresholdTest {
    private final Random random = new Random(1);

    /** Returns sorted probabilities with normal log-odds. */
    private double[] scores(int count, double mean, double deviation) {
        return DoubleStream.generate(() -> Logistic.of(mean + deviation * random.nextGaussian()))
                .limit(count)
                .sorted()
                .toArray();
    }

    private double[] onTopic(int count) {
        return scores(count, 1, 1);
    }

    private double[] offTopic() {
        return scores(100, -1.5, 0.5);
    }

    private static double below(double[] scores, double threshold) {
        return (double) Arrays.stream(scores).filter(score -> score < threshold).count() / scores.length;
    }

    @ParameterizedTest
    @CsvSource({
        "5, 0.83",
        "10, 0.9",
        "19, 0.95",
        "39, 0.97",
        "40, 0.97",
        "99, 0.99",
        "198, 0.99",
        "199, 0.995",
        "5000, 0.995"
    })
    void theDefaultRecallIsOneThatTheArticlesSupport(int articles, double recall) {
        assertThat(new RecallThreshold(onTopic(articles), offTopic()).defaultRecall())
                .isEqualTo(recall);
        assertThat(RecallThreshold.articlesFor(recall)).isLessThanOrEqualTo(articles);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 10, 40, 500})
    void theLowestScoreHasNoInfluence(int articles) {
        double[] onTopic = onTopic(articles);
        double[] offTopic = offTopic();
        RecallThreshold right = new RecallThreshold(onTopic, offTopic);
        onTopic[0] = 0;
        RecallThreshold mislabelled = new RecallThreshold(onTopic, offTopic);
        for (double recall : new double[] {0.5, 0.9, 0.97, 0.999}) {
            assertThat(mislabelled.threshold(recall)).isEqualTo(right.threshold(recall));
        }
    }

    @ParameterizedTest
    @CsvSource({"10, 0.11, 0.3", "40, 0.035, 0.25", "500, 0.007, 0.6"})
    void newArticlesAreLostAboutAsOftenAsIntended(int articles, double maxLost, double maxKept) {
        int draws = 100;
        double[] newOnTopic = onTopic(10_000);
        double[] newOffTopic = offTopic();
        double lost = 0;
        double kept = 0;
        for (int draw = 0; draw < draws; draw++) {
            RecallThreshold estimate = new RecallThreshold(onTopic(articles), offTopic());
            double threshold = estimate.threshold(estimate.defaultRecall());
            lost += below(newOnTopic, threshold) / draws;
            kept += (1 - below(newOffTopic, threshold)) / draws;
        }
        assertThat(lost).isLessThan(maxLost);
        assertThat(kept).isLessThan(maxKept);
    }

    @Test
    void aGroupOfLowScoresIsKept() {
        double[] onTopic = DoubleStream.concat(Arrays.stream(scores(490, 4, 0.3)), Arrays.stream(scores(10, -3, 0.3)))
                .toArray();
        assertThat(below(onTopic, new RecallThreshold(onTopic, offTopic()).threshold(0.99)))
                .isLessThanOrEqualTo(0.01);
    }

    @Test
    void aLowerRecallNeverLowersTheThreshold() {
        RecallThreshold estimate = new RecallThreshold(onTopic(40), offTopic());
        assertThat(DoubleStream.of(1 - 1e-15, 0.999, 0.99, 0.97, 0.9, 0.5, 1e-15)
                        .map(estimate::threshold)
                        .toArray())
                .isSorted()
                .endsWith(RecallThreshold.EVEN);
    }

    @Test
    void equalExtremeOrMissingScoresLoseNothing() {
        for (double score : new double[] {0, 0.3, 1}) {
            for (int articles = 0; articles < 6; articles++) {
                double[] same = new double[articles];
                Arrays.fill(same, score);
                assertThat(new RecallThreshold(same, same).threshold(0.9)).isBetween(0.0, score);
                assertThat(new RecallThreshold(same, new double[0]).threshold(0.9))
                        .isBetween(0.0, score);
            }
        }
    }
}
