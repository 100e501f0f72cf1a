package org.parasift.train.eval;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Simulates the bound's coverage in its hardest case: articles are lost entirely, and the true recall equals the target.
 * Lengths are log-normal. A spread of 0.5 resembles news articles, 0.7 scraped pages, and 1.2 whole sites.
 */
class GroupedShareTest {
    private static final int SAMPLES = 1000;

    @ParameterizedTest
    @CsvSource({"0, 0", "0.5, 0", "0.5, 1", "0.7, 0", "0.7, 1", "1.2, 0", "1.2, 1"})
    void theBoundHoldsIfTheRiskIsAtMostProportionalToLength(double spread, int power) {
        assertThat(worstErrorRate(lengths(spread), length -> Math.pow(length, power)))
                .isLessThanOrEqualTo(0.05);
    }

    /** This violates the bound's assumption; the evaluation guide states the resulting coverage. */
    @ParameterizedTest
    @CsvSource({"0.5", "0.7", "1.2"})
    void coverageStaysAboveNinetyPercentIfOnlyTheLongestTenthIsLost(double spread) {
        double[] lengths = lengths(spread);
        double longest = lengths[lengths.length * 9 / 10];
        assertThat(worstErrorRate(lengths, length -> length >= longest ? 1 : 0)).isLessThanOrEqualTo(0.1);
    }

    @Test
    void oneLongArticleAmongAHundredStillAllowsNinetyFivePercent() {
        double[] rows = IntStream.range(0, 100)
                .mapToDouble(i -> i == 0 ? 60 : 10 + i % 20)
                .toArray();
        assertThat(new GroupedShare(rows, rows, 0.95).lower()).isGreaterThan(0.95);
    }

    private static double[] lengths(double spread) {
        SplittableRandom random = new SplittableRandom(1);
        return IntStream.range(0, 300)
                .mapToDouble(i -> Math.ceil(15 * StrictMath.exp(spread * random.nextGaussian())))
                .sorted()
                .toArray();
    }

    /** Returns the highest rate of false guarantees over several sample sizes and targets. */
    private static double worstErrorRate(double[] lengths, DoubleUnaryOperator risk) {
        double perRisk = Arrays.stream(lengths).sum()
                / Arrays.stream(lengths).map(n -> n * risk.applyAsDouble(n)).sum();
        SplittableRandom random = new SplittableRandom(2);
        double worst = 0;
        for (int articles : new int[] {30, 60, 100, 200}) {
            for (double target : new double[] {0.9, 0.95}) {
                int wrong = 0;
                for (int sample = 0; sample < SAMPLES; sample++) {
                    double[] rows = random.ints(articles, 0, lengths.length)
                            .mapToDouble(i -> lengths[i])
                            .toArray();
                    double[] hits = Arrays.stream(rows)
                            .map(n -> random.nextDouble() < (1 - target) * perRisk * risk.applyAsDouble(n) ? 0 : n)
                            .toArray();
                    wrong += new GroupedShare(hits, rows, 0.95).isAtLeast(target) ? 1 : 0;
                }
                worst = Math.max(worst, (double) wrong / SAMPLES);
            }
        }
        return worst;
    }
}
