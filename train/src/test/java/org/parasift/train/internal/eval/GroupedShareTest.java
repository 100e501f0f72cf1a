package org.parasift.train.internal.eval;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates the bound's coverage in its hardest case: articles are lost entirely, and the target is the true mean recall per
 * article.
 */
class GroupedShareTest {
    private static final int SAMPLES = 1000;

    /** Lengths are log-normal. A spread of 0.5 resembles news articles, 0.7 scraped pages, and 1.2 whole sites. */
    @ParameterizedTest
    @ValueSource(doubles = {0, 0.5, 0.7, 1.2})
    @Tag("slow")
    void theBoundHoldsForLogNormalLengths(double spread) {
        assertCoverage(lengths(spread));
    }

    /** The other articles have exactly or about 15 paragraphs. */
    @ParameterizedTest
    @ValueSource(doubles = {0, 0.3})
    @Tag("slow")
    void theBoundHoldsIfTwoPercentOfArticlesHaveTwoHundredParagraphs(double spread) {
        double[] lengths = lengths(spread);
        Arrays.fill(lengths, lengths.length * 98 / 100, lengths.length, 200);
        assertCoverage(lengths);
    }

    @Test
    void oneLongArticleAmongAHundredStillAllowsNinetyFivePercent() {
        double[] rows = IntStream.range(0, 100)
                .mapToDouble(i -> i == 0 ? 60 : 10 + i % 20)
                .toArray();
        assertThat(new GroupedShare(rows, rows, false, 0.95).lower()).isGreaterThan(0.95);
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 20_000})
    void aFewVeryLongArticlesWithoutErrorsDoNotLowerTheBound(int paragraphs) {
        double[] usual = IntStream.range(0, 100).mapToDouble(i -> 10 + i % 20).toArray();
        double[] rows = Arrays.copyOf(usual, 103);
        Arrays.fill(rows, 100, 103, paragraphs);
        GroupedShare with = new GroupedShare(rows, rows, false, 0.95);
        assertThat(with.lower()).isGreaterThanOrEqualTo(new GroupedShare(usual, usual, false, 0.95).lower());
        assertThat(with.needed(0.9)).isLessThan(50);
    }

    @Test
    void lostShortArticlesCountAsMuchAsLongOnes() {
        double[] rows =
                IntStream.range(0, 500).mapToDouble(i -> i < 100 ? 1 : 50).toArray();
        double[] hits = Arrays.stream(rows).map(size -> size == 1 ? 0 : size).toArray();
        assertThat(new GroupedShare(hits, rows, false, 0.95).lower()).isBetween(0.7, 0.8);
    }

    private static double[] lengths(double spread) {
        SplittableRandom random = new SplittableRandom(1);
        return IntStream.range(0, 300)
                .mapToDouble(i -> Math.ceil(15 * StrictMath.exp(spread * random.nextGaussian())))
                .sorted()
                .toArray();
    }

    /** The risk of loss is equal, proportional to length, or confined to the longest tenth or fiftieth. */
    private static void assertCoverage(double[] lengths) {
        double mean = Arrays.stream(lengths).average().orElseThrow();
        for (IntToDoubleFunction risk : List.<IntToDoubleFunction>of(
                i -> 0.1, i -> Math.min(1, 0.05 * lengths[i] / mean), i -> i >= 270 ? 1 : 0, i -> i >= 294 ? 1 : 0)) {
            for (int articles : new int[] {40, 60, 160}) {
                assertThat(errorRate(lengths, risk, articles)).isLessThanOrEqualTo(0.05);
            }
        }
    }

    /** Returns the fraction of samples with a false guarantee. */
    private static double errorRate(double[] lengths, IntToDoubleFunction risk, int articles) {
        double truth = 1
                - IntStream.range(0, lengths.length).mapToDouble(risk).average().orElseThrow();
        SplittableRandom random = new SplittableRandom(2);
        int wrong = 0;
        for (int sample = 0; sample < SAMPLES; sample++) {
            int[] drawn = random.ints(articles, 0, lengths.length).toArray();
            double[] rows = Arrays.stream(drawn).mapToDouble(i -> lengths[i]).toArray();
            double[] hits = Arrays.stream(drawn)
                    .mapToDouble(i -> random.nextDouble() < risk.applyAsDouble(i) ? 0 : lengths[i])
                    .toArray();
            wrong += new GroupedShare(hits, rows, false, 0.95).isAtLeast(truth) ? 1 : 0;
        }
        return (double) wrong / SAMPLES;
    }
}
