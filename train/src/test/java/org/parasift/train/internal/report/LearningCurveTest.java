package org.parasift.train.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.eval.PairedComparison;

class LearningCurveTest {
    /** The gain of the last doubling, its interval, the articles on which it changed something, and its probability by chance. */
    @ParameterizedTest
    @CsvSource({
        "0.05, 0.02, 0.08, 40, 0.001, more data of this kind should help.",
        "-0.05, -0.08, -0.02, 40, 0.001, more data of this kind lowers the score.",
        "0.05, 0.02, 0.08, 5, 0.001, it is unclear whether more data would help.",
        "0.05, 0.02, 0.08, 40, 0.2, it is unclear whether more data would help.",
        "0.02, -0.03, 0.07, 40, 0.2, it is unclear whether more data would help.",
        "0.001, -0.005, 0.006, 40, 0.7, more data of this kind helps little.",
        "0, 0, 0, 0, 1, it is unclear whether more data would help."
    })
    void concludesOnlyWhatFollows(double gain, double low, double high, int differing, double chance, String end) {
        PairedComparison.Difference f1 =
                new PairedComparison.Difference(0.8, 0.8 + gain, new Scores.Interval(low, high));
        PairedComparison doubling = new PairedComparison(
                900,
                50,
                "F1 of spam",
                f1,
                f1,
                10,
                20,
                0.1,
                new PairedComparison.Units("article", 50, differing),
                chance);
        assertThat(new LearningCurve("F1 of spam", 3, List.of(), Optional.of(doubling)).conclusion())
                .endsWith(end);
        assertThat(new LearningCurve("F1 of spam", 3, List.of(), Optional.empty()).conclusion())
                .isEqualTo("There are too few articles to say whether more would help.");
    }
}
