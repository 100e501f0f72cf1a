package org.parasift.train.eval;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Intervals of 95 % hold the true accuracy about that often, or more often for few articles. */
class IntervalsTest {
    private static final int TRIALS = 200;

    @Test
    @Tag("slow")
    void theyHoldForFiftyArticlesAndForFive() {
        assertThat(held(50)).isBetween(0.91, 0.99);
        assertThat(held(5)).isGreaterThanOrEqualTo(0.95);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7})
    void fewerIntervalsChangeNoFigure(int rowsAnArticle) {
        SplittableRandom random = new SplittableRandom(1);
        String[] rows = new String[300];
        Arrays.setAll(
                rows,
                i -> "a" + i / rowsAnArticle + (random.nextInt(3) == 0 ? " spam " : " on-topic ")
                        + random.nextDouble());
        Scores all = Scores.of(Guesses.LABELS, Guesses.of(rows), 1);
        Scores some = Scores.of(Guesses.LABELS, Guesses.of(rows), 1, Intervals.OF_COUNTS);
        assertThat(some.intervals()).containsOnlyKeys("accuracy", "macroF1", "f1 on-topic", "f1 spam", "kept");
        assertThat(all.intervals()).containsAllEntriesOf(some.intervals());
        assertThat(some).usingRecursiveComparison().ignoringFields("intervals").isEqualTo(all);
    }

    /** In what share of trials the interval holds the accuracy of all articles there could be, 0.85. */
    private static double held(int articles) {
        SplittableRandom random = new SplittableRandom(articles);
        int held = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            List<String> rows = new ArrayList<>();
            for (int article = 0; article < articles; article++) {
                double accuracy = 0.7 + 0.3 * random.nextDouble();
                for (int row = 0; row < 10; row++) {
                    boolean spam = row % 2 == 0;
                    boolean right = random.nextDouble() < accuracy;
                    rows.add("a" + article + " " + (spam ? "spam" : "on-topic") + " " + (spam == right ? 0.9 : 0.1));
                }
            }
            Scores.Interval interval = Scores.of(
                            List.of("on-topic", "spam"), Guesses.of(rows.toArray(String[]::new)), 1)
                    .intervals()
                    .getOrDefault("accuracy", Scores.Interval.UNKNOWN);
            held += interval.low() <= 0.85 && interval.high() >= 0.85 ? 1 : 0;
        }
        return (double) held / TRIALS;
    }
}
