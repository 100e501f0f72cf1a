package org.parasift.train.internal.eval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.Decision;
import org.parasift.train.eval.Guesses;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.metrics.Binomial;

class TuningTest {
    private static Tuning tune(List<Prediction> rows, Tuning.Goal goal) {
        return Tuning.of(Guesses.LABELS, rows, Guesses.articles(rows), goal, Optional.empty(), 1);
    }

    @Test
    void enoughRowsWithoutALossSupportATarget() {
        List<Prediction> rows = Guesses.all(
                Guesses.texts(1000, "on-topic", 0.1), Guesses.texts(60, "spam", 0.9), Guesses.texts(40, "spam", 0.3));
        Tuning tuning = tune(rows, new Tuning.MinKept(0.995));
        assertThat(tuning.supported()).isTrue();
        assertThat(tuning.bound()).isCloseTo(Math.pow(0.05, 1 / 1000.0), within(1e-9));
        assertThat(tuning.policy().drop()).isBetween(0.1, 0.11);
        assertThat(tuning.policy().review()).isEqualTo(tuning.policy().drop());
        assertThat(tuning.decisions().droppedSpam()).isEqualTo(100);
        assertThat(tuning.decisions().kept()).isEqualTo(1);
        assertThat(tuning.decisions().recall()).isEqualTo(1);
    }

    @Test
    void tooFewRowsAreUnsupportedEvenWithoutErrors() {
        List<Prediction> rows = Guesses.all(Guesses.texts(597, "on-topic", 0.1), Guesses.texts(50, "spam", 0.9));
        Tuning tuning = tune(rows, new Tuning.MinKept(0.995));
        assertThat(tuning.supported()).isFalse();
        assertThat(tuning.rowsNeeded()).contains(598L);
        assertThat(tuning.value()).isEqualTo(1);
        assertThat(tuning.bound()).isLessThan(0.995).isCloseTo(0.994995, within(1e-5));
        List<Prediction> oneMore = Guesses.all(rows, Guesses.texts(1, "on-topic", 0.2));
        assertThat(tune(oneMore, new Tuning.MinKept(0.995)).supported()).isTrue();
    }

    @Test
    void theThresholdFollowsTheBoundRatherThanTheObservedRecall() {
        // 1000 kept rows: 2 lost are shown to be under 1 % (bound 0.9937), 9 are counted under 1 % but not shown.
        List<Prediction> rows = Guesses.all(
                Guesses.texts(991, "on-topic", 0.1),
                Guesses.texts(7, "on-topic", 0.6),
                Guesses.texts(2, "on-topic", 0.8),
                Guesses.texts(100, "spam", 0.9));
        Tuning tuning = tune(rows, new Tuning.MinKept(0.99));
        assertThat(tuning.supported()).isTrue();
        assertThat(tuning.policy().drop()).isBetween(0.6, 0.63);
        assertThat(tuning.policy().review()).isEqualTo(0.5);
        assertThat(tuning.decisions().reviewed()).isEqualTo(7);
        assertThat(tuning.decisions().kept()).isCloseTo(0.998, within(1e-12));
        assertThat(tuning.bound()).isCloseTo(0.99372, within(1e-4));
    }

    @Test
    void anArticleThatLosesAllOfItsRowsWidensTheBound() {
        List<Prediction> together = new ArrayList<>();
        for (int article = 0; article < 100; article++) {
            for (int p = 0; p < 20; p++) {
                together.addAll(Guesses.of("a" + article + " on-topic " + (article < 2 && p < 5 ? 0.99 : 0.1)));
            }
            together.addAll(Guesses.of("a" + article + " spam 0.99"));
        }
        Tuning tuning = tune(together, new Tuning.MinPrecision(0.8));
        double exact = Binomial.lowerBound(
                tuning.decisions().droppedSpam(), tuning.decisions().dropped(), Tuning.CONFIDENCE);
        assertThat(tuning.decisions().dropped()).isEqualTo(110);
        assertThat(tuning.bound()).isLessThan(exact);
    }

    @Test
    void theBoundCountsArticlesAndReportsHowManyAreNeeded() {
        // no row is lost: 20 articles show 0.8 and not 0.9, of however many paragraphs
        for (int paragraphs : new int[] {2, 40}) {
            List<Prediction> rows = articles(new SplittableRandom(1), 20, paragraphs, 0);
            assertThat(tune(rows, new Tuning.MinKept(0.8)).supported()).isTrue();
            Tuning tuning = tune(rows, new Tuning.MinKept(0.9));
            assertThat(tuning.supported()).isFalse();
            assertThat(tuning.value()).isEqualTo(1);
            // 0.8 * (1 / 0.9) ^ 31 is the first power above 20
            assertThat(tuning.units()).isEqualTo(new Tuning.Units("article", 20, 31));
            assertThat(tune(articles(new SplittableRandom(1), 31, paragraphs, 0), new Tuning.MinKept(0.9))
                            .supported())
                    .isTrue();
        }
    }

    /** A model can fail on a whole site, so a hundred articles from two sites are two units. */
    @Test
    void whereSitesAreNamedTheyAreTheUnits() {
        List<Prediction> rows = articles(new SplittableRandom(1), 100, 3, 0);
        Map<String, Integer> siteOf = new HashMap<>();
        for (int i = 0; i < 100; i++) {
            siteOf.put("a" + i, i % 2);
        }
        Tuning.MinKept goal = new Tuning.MinKept(0.9);
        assertThat(tune(rows, goal).supported()).isTrue();
        Tuning bySite = Tuning.of(Guesses.LABELS, rows, new SamplingUnits("site", siteOf), goal, Optional.empty(), 1);
        assertThat(bySite.supported()).isFalse();
        assertThat(bySite.units()).isEqualTo(new Tuning.Units("site", 2, 31));
        assertThat(bySite.articles()).isEqualTo(100);
    }

    /** 20 articles of 40 rows are 800 rows; 3 of these lost are 0.4 %, which rows alone would show to be under 2 %. */
    @Test
    void anUnsupportedThresholdTreatsRowsAsIndependent() {
        List<Prediction> rows = articles(new SplittableRandom(1), 20, 40, 0);
        rows.addAll(Guesses.of("a1 on-topic 0.7", "a2 on-topic 0.7", "a3 on-topic 0.7"));
        for (int i = 0; i < 11; i++) {
            rows.addAll(Guesses.of("a" + i + " on-topic 0.4"));
        }
        Tuning tuning = tune(rows, new Tuning.MinKept(0.98));
        assertThat(tuning.supported()).isFalse();
        assertThat(tuning.policy().drop()).isBetween(0.4, 0.42);
    }

    /**
     * In one of five articles the model is unsure whether anything belongs there. It loses a fifth of all rows from 0.5 on and
     * none from 1 on, so the promise holds from 0.75 on; a threshold below it breaks it.
     */
    @ParameterizedTest
    @CsvSource({"3, 3", "3, 60", "12, 10", "60, 3", "40, 20", "150, 4"})
    @Tag("slow")
    void theGuaranteeHoldsInNinetyFivePercentOfDraws(int articles, int paragraphs) {
        SplittableRandom random = new SplittableRandom(articles + paragraphs);
        int draws = 60;
        int broken = 0;
        int supported = 0;
        for (int draw = 0; draw < draws; draw++) {
            List<Prediction> rows = articles(random, articles, paragraphs, 0.2);
            Tuning tuning = tune(rows, new Tuning.MinKept(0.9));
            supported += tuning.supported() ? 1 : 0;
            broken += tuning.supported() && tuning.policy().drop() < 0.75 ? 1 : 0;
        }
        assertThat(broken).isLessThanOrEqualTo(3);
        assertThat(supported).isEqualTo(articles < 31 ? 0 : draws);
    }

    /**
     * One article in ten is twenty times as long as the others, and the model is unsure of half of these alone. They have two thirds
     * of the rows, so a promise of 90 % holds from 0.855 on.
     */
    @ParameterizedTest
    @ValueSource(ints = {60, 400})
    @Tag("slow")
    void pooledRecallIsUsuallyMetWhereOnlyLongArticlesAreLost(int count) {
        SplittableRandom random = new SplittableRandom(count);
        int broken = 0;
        for (int draw = 0; draw < 60; draw++) {
            List<Prediction> rows = new ArrayList<>(Guesses.of("x spam 0.99999"));
            for (int a = 0; a < count; a++) {
                boolean isLong = random.nextInt(10) == 0;
                double spam = isLong && random.nextBoolean() ? random.nextDouble(0.5, 1) : 0.1;
                for (int p = 0; p < (isLong ? 60 : 3); p++) {
                    rows.addAll(Guesses.of("a" + a + " on-topic " + spam));
                }
            }
            Tuning tuning = tune(rows, new Tuning.MinKept(0.9));
            broken += tuning.supported() && tuning.policy().drop() < 0.855 ? 1 : 0;
        }
        assertThat(broken).isLessThanOrEqualTo(3);
    }

    /** Spam where the model is sure; where it is not, half of the articles have none of it. */
    @ParameterizedTest
    @CsvSource({"4, 50", "60, 4", "150, 4"})
    @Tag("slow")
    void thePrecisionGuaranteeHolds(int articles, int paragraphs) {
        SplittableRandom random = new SplittableRandom(articles);
        int broken = 0;
        int supported = 0;
        for (int draw = 0; draw < 60; draw++) {
            List<Prediction> rows = new ArrayList<>(Guesses.of("x on-topic 0.01"));
            for (int a = 0; a < articles; a++) {
                double sure = random.nextDouble();
                boolean spam = random.nextDouble() < (1 + sure) / 2;
                for (int p = 0; p < paragraphs; p++) {
                    rows.addAll(Guesses.of("a" + a + (spam ? " spam " : " on-topic ") + sure));
                }
            }
            Tuning tuning = tune(rows, new Tuning.MinPrecision(0.8));
            supported += tuning.supported() ? 1 : 0;
            // from t on a share of (3 + t) / 4 is spam
            broken += tuning.supported() && tuning.policy().drop() < 0.2 ? 1 : 0;
        }
        assertThat(broken).isLessThanOrEqualTo(3);
        assertThat(supported).isGreaterThanOrEqualTo(articles < 150 ? 0 : 5);
    }

    /** Each with one row of spam; the rest of an unsure article has one probability of spam, from 0.5 to 1. */
    private static List<Prediction> articles(SplittableRandom random, int articles, int paragraphs, double unsure) {
        List<Prediction> rows = new ArrayList<>();
        for (int a = 0; a < articles; a++) {
            double spam = random.nextDouble() < unsure ? random.nextDouble(0.5, 1) : 0.1;
            rows.addAll(Guesses.of("a" + a + " spam 0.99999"));
            for (int p = 0; p < paragraphs; p++) {
                rows.addAll(Guesses.of("a" + a + " on-topic " + spam));
            }
        }
        return rows;
    }

    @Test
    void precisionBeginsWhereEnoughIsDropped() {
        List<Prediction> rows = Guesses.all(Guesses.texts(100, "spam", 0.9), Guesses.texts(500, "on-topic", 0.2));
        Tuning tuning = tune(rows, new Tuning.MinPrecision(0.95));
        assertThat(tuning.supported()).isTrue();
        assertThat(tuning.decisions().precision()).isEqualTo(1);
        assertThat(tuning.bound()).isCloseTo(Math.pow(0.02, 0.01), within(1e-9)); // two of five starts pass
        assertThat(tuning.policy().drop()).isBetween(0.2, 0.21);
        assertThat(tune(rows, new Tuning.MinPrecision(0.99)).supported()).isFalse();
    }

    @Test
    void oneConfidentErrorDoesNotEndTheSearchForPrecision() {
        List<Prediction> rows = Guesses.all(
                Guesses.texts(1, "on-topic", 0.9999),
                Guesses.texts(39, "spam", 0.999),
                Guesses.texts(300, "spam", 0.99),
                Guesses.texts(500, "on-topic", 0.2));
        Tuning tuning = tune(rows, new Tuning.MinPrecision(0.9));
        assertThat(tuning.supported()).isTrue();
        assertThat(tuning.decisions().recall()).isEqualTo(1);
    }

    @Test
    void aRowThatARuleProtectsIsNotCountedAsDropped() {
        List<Prediction> protectedRows = Guesses.texts(50, "on-topic", 0.99).stream()
                .map(row ->
                        new Prediction(row.example(), row.label(), row.probabilities(), Decision.KEEP, Decision.REVIEW))
                .toList();
        Tuning tuning = tune(Guesses.all(protectedRows, Guesses.texts(10, "spam", 0.9)), new Tuning.MinKept(0.9));
        assertThat(tuning.supported()).isTrue();
        assertThat(tuning.value()).isEqualTo(1);
        assertThat(tuning.decisions().droppedSpam()).isEqualTo(10);
    }

    @Test
    void theBestSupportedTargetIsTheHighest() {
        List<Prediction> rows = Guesses.all(Guesses.texts(100, "on-topic", 0.1), Guesses.texts(10, "spam", 0.9));
        assertThat(Tuning.bestSupported(new Tuning.MinKept(0.995), goal -> tune(rows, goal))
                        .map(Tuning::goal))
                .contains(new Tuning.MinKept(0.97)); // 0.05 ^ (1 / 100) = 0.9705
    }

    @Test
    void aCostlyLossIsNotRiskedForAFewCheapOnes() {
        List<Prediction> rows = Guesses.all(
                Guesses.texts(10, "spam", 0.9), Guesses.texts(1, "on-topic", 0.95), Guesses.texts(50, "on-topic", 0.1));
        Tuning careful = tune(rows, new Tuning.LeastCost(20, 1));
        assertThat(careful.decisions().dropped()).isZero();
        assertThat(careful.supported()).isFalse();
        assertThat(careful.value()).isCloseTo(10 / 61.0, within(1e-12));
        Tuning even = tune(rows, new Tuning.LeastCost(1, 1));
        assertThat(even.decisions().droppedSpam()).isEqualTo(10);
        assertThat(even.value()).isCloseTo(1 / 61.0, within(1e-12));
        assertThat(even.supported()).isTrue();
    }

    @Test
    void otherLabelsOrOneAloneAreRefused() {
        assertThatThrownBy(() -> tune(Guesses.texts(5, "spam", 0.9), new Tuning.MinKept(0.9)))
                .hasMessage("5 rows of spam and 0 others (expected some of both)");
        assertThatThrownBy(() -> Tuning.of(
                        List.of("a", "b"),
                        List.of(),
                        Guesses.articles(List.of()),
                        new Tuning.MinKept(0.9),
                        Optional.empty(),
                        1))
                .hasMessageContaining("expected spam and one other");
    }
}
