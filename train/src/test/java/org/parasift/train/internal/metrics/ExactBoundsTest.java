package org.parasift.train.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.train.eval.Guesses;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.eval.Scores.Interval;
import org.parasift.train.internal.eval.Chances;

/** Intervals of scores at and near 0 and 1. */
class ExactBoundsTest {
    private static final int TRIALS = 200;

    /** The reference values are quantiles of the beta distribution. */
    @ParameterizedTest
    @CsvSource({"0, 0.96378, 1", "1, 0.94554, 1", "2, 0.92962, 1", "99, 0, 0.05446", "100, 0, 0.03622"})
    void standaloneTextsGetTheClopperPearsonInterval(int errors, double low, double high) {
        Interval interval = interval("accuracy", predictions(100, 1, row -> row < errors));
        assertThat(interval.low()).isCloseTo(low, within(1e-5));
        assertThat(interval.high()).isCloseTo(high, within(1e-5));
    }

    @Test
    void aPerfectScoreCountsArticlesRatherThanParagraphs() {
        List<Prediction> perfect = predictions(5, 20, row -> false);
        double bound = Math.pow(0.025, 1.0 / 5);
        for (String metric : List.of("accuracy", "f1 spam", "macroF1", "kept", "averagePrecision", "recallAtKept")) {
            assertThat(interval(metric, perfect).low()).as(metric).isCloseTo(bound, within(1e-9));
        }
        assertThat(Chances.of(Guesses.LABELS, perfect).band(1))
                .allSatisfy(band -> assertThat(band.low()).isCloseTo(bound, within(1e-9)));
    }

    @Test
    void theF1OfARareLabelRestsOnItsOwnTexts() {
        List<Prediction> rows = Guesses.all(Guesses.texts(3, "spam", 0.9), Guesses.texts(500, "on-topic", 0.1));
        assertThat(interval("f1 spam", rows).low()).isCloseTo(0.4525, within(1e-4));
        assertThat(interval("macroF1", rows).low()).isBetween(0.72, 0.73);
    }

    @Test
    void aScoreOfZeroHasAnUpperBound() {
        List<Prediction> wrong = predictions(200, 2, row -> true);
        double bound = 1 - Math.pow(0.025, 1.0 / 200);
        for (String metric : List.of("accuracy", "kept", "recallAtKept")) {
            assertThat(interval(metric, wrong).high()).as(metric).isCloseTo(bound, within(1e-9));
        }
        for (String metric : List.of("f1 spam", "macroF1")) {
            assertThat(interval(metric, wrong).high()).as(metric).isCloseTo(2 * bound / (1 + bound), within(1e-9));
        }
    }

    @ParameterizedTest
    @CsvSource({"5, 20", "50, 10", "100, 1"})
    void theFirstErrorLowersTheBoundALittleAtMost(int articles, int paragraphs) {
        for (String metric : List.of("accuracy", "macroF1", "f1 spam")) {
            double none = 1
                    - interval(metric, predictions(articles, paragraphs, row -> false))
                            .low();
            double one = 1
                    - interval(metric, predictions(articles, paragraphs, row -> row == 0))
                            .low();
            assertThat(one).as(metric).isBetween(none - 1e-9, 1.6 * none);
        }
    }

    @Test
    void errorsThatFillAnArticleCountAsOne() {
        assertThat(interval("accuracy", predictions(100, 10, row -> row < 20)).low())
                .isCloseTo(0.92962, within(1e-5));
    }

    /** Errors hit runs of paragraphs: single ones, or whole articles. */
    @ParameterizedTest
    @CsvSource({"30, 1, 1, 0.95", "100, 1, 1, 0.99", "20, 10, 1, 0.99", "20, 10, 10, 0.95", "50, 10, 10, 0.95"})
    @Tag("slow")
    void intervalsContainAHighTrueScore(int articles, int paragraphs, int run, double accuracy) {
        SplittableRandom random = new SplittableRandom(1);
        List<Scores> trials = new ArrayList<>();
        for (int trial = 0; trial < TRIALS; trial++) {
            double[] draws = random.doubles((long) articles * paragraphs).toArray();
            List<Prediction> rows = predictions(articles, paragraphs, row -> draws[row / run] > accuracy);
            trials.add(Scores.of(Guesses.LABELS, rows, 1, Intervals.OF_COUNTS));
        }
        // With balanced labels and errors, these metrics have the same true value.
        for (String metric : List.of("accuracy", "macroF1", "f1 spam", "kept")) {
            assertThat(trials.stream()
                            .map(scores ->
                                    Objects.requireNonNull(scores.intervals().get(metric)))
                            .filter(interval -> interval.low() <= accuracy && accuracy <= interval.high())
                            .count())
                    .as(metric)
                    .isGreaterThanOrEqualTo(Math.round(0.95 * TRIALS));
        }
    }

    private static Interval interval(String metric, List<Prediction> predictions) {
        return Objects.requireNonNull(
                Scores.of(Guesses.LABELS, predictions, 1).intervals().get(metric));
    }

    /** Every second row is spam. */
    private static List<Prediction> predictions(int articles, int paragraphs, IntPredicate isWrong) {
        return Guesses.of(IntStream.range(0, articles * paragraphs)
                .mapToObj(row -> "a" + row / paragraphs + (row % 2 == 0 ? " spam " : " on-topic ")
                        + ((row % 2 == 0) == isWrong.test(row) ? 0.1 : 0.9))
                .toArray(String[]::new));
    }
}
