package org.parasift.train.internal.eval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.train.eval.Guesses;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.data.SamplingUnits;

class PairedComparisonTest {
    private static PairedComparison compare(List<Prediction> a, List<Prediction> b) {
        return PairedComparison.of(Guesses.LABELS, a, b, Guesses.articles(a), 1);
    }

    @Test
    void figuresAreThoseOfTheRows() {
        List<Prediction> a = Guesses.of("x spam 0.9", "x spam 0.2", "y spam 0.8", "y on-topic 0.7", "z on-topic 0.1");
        List<Prediction> b = Guesses.of("x spam 0.9", "x spam 0.6", "y spam 0.8", "y on-topic 0.4", "z on-topic 0.1");
        PairedComparison comparison = compare(a, b);
        // A: 2 hits, 1 miss, 1 false alarm: 4 / 6. B: all right.
        assertThat(comparison.f1().a()).isCloseTo(4 / 6.0, within(1e-12));
        assertThat(comparison.f1().b()).isEqualTo(1);
        // A ranks spam 1st, 2nd, 4th: (1 + 1 + 3/4) / 3
        assertThat(comparison.averagePrecision().a()).isCloseTo(2.75 / 3, within(1e-12));
        assertThat(comparison.averagePrecision().value()).isCloseTo(0.25 / 3, within(1e-12));
        assertThat(comparison.onlyA()).isZero();
        assertThat(comparison.onlyB()).isEqualTo(2);
        assertThat(comparison.mcNemar()).isCloseTo(0.5, within(1e-12));
        assertThat(comparison.rows()).isEqualTo(5);
        assertThat(comparison.articles()).isEqualTo(3);
        assertThat(comparison.f1Name()).isEqualTo("F1 of spam");
    }

    @Test
    void aModelDoesNotDifferFromItself() {
        List<Prediction> rows = Guesses.of("x spam 0.9", "y on-topic 0.7", "z on-topic 0.1");
        PairedComparison comparison = compare(rows, rows);
        assertThat(comparison.f1().interval()).isEqualTo(new Scores.Interval(0, 0));
        assertThat(comparison.f1().clear()).isFalse();
        assertThat(comparison.mcNemar()).isEqualTo(1);
        assertThat(comparison.sentence("A", "B")).contains("same prediction");
    }

    @Test
    void aClearDifferenceIsClearEitherWay() {
        List<Prediction> good = new ArrayList<>();
        List<Prediction> bad = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            good.addAll(Guesses.of("a" + i + " spam 0.9", "a" + i + " on-topic 0.1"));
            bad.addAll(Guesses.of("a" + i + " spam " + (i % 4 == 0 ? 0.9 : 0.2), "a" + i + " on-topic 0.1"));
        }
        PairedComparison comparison = compare(bad, good);
        assertThat(comparison.f1().interval().low()).isPositive();
        assertThat(comparison.onlyB()).isEqualTo(30);
        assertThat(comparison.sentence("A", "B"))
                .startsWith("B is better than A")
                .contains("a permutation test by article gives p = 0.001");
        assertThat(compare(good, bad).sentence("A", "B")).startsWith("A is better than B");
    }

    @Test
    void rowsOfOneArticleAreOneWitness() {
        List<Prediction> a = new ArrayList<>(Guesses.of("y spam 0.9", "z on-topic 0.1"));
        List<Prediction> b = new ArrayList<>(Guesses.of("y spam 0.2", "z on-topic 0.1"));
        for (int i = 0; i < 20; i++) {
            a.addAll(Guesses.of("x spam 0.2"));
            b.addAll(Guesses.of("x spam 0.9"));
        }
        PairedComparison comparison = compare(a, b);
        assertThat(comparison.mcNemar()).isLessThan(0.001);
        assertThat(comparison.f1().clear()).isFalse();
        assertThat(comparison.sentence("A", "B"))
                .isEqualTo("Undecided: A and B differ on 2 articles; at least 6 are needed to show which is better.");
    }

    @Test
    void aLeadThatIsNotShownTellsHowMuchDataWouldShowIt() {
        List<Prediction> a = new ArrayList<>();
        List<Prediction> b = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            a.addAll(Guesses.of("a" + i + " spam " + (i < 6 ? 0.2 : 0.9), "a" + i + " on-topic 0.1"));
            b.addAll(Guesses.of("a" + i + " spam " + (i >= 26 ? 0.2 : 0.9), "a" + i + " on-topic 0.1"));
        }
        assertThat(compare(a, b).sentence("A", "B"))
                .matches("Undecided: 30 articles do not show which is better; confirming B's lead in spam F1"
                        + " would take about \\d{3}\\.");
    }

    /** Copies of one story are one witness, and so is a site. */
    @Test
    void unitsAreSwappedAndDrawnAsAWhole() {
        List<Prediction> good = new ArrayList<>();
        List<Prediction> bad = new ArrayList<>();
        Map<String, Integer> siteOf = new HashMap<>();
        for (int i = 0; i < 40; i++) {
            good.addAll(Guesses.of("a" + i + " spam 0.9"));
            bad.addAll(Guesses.of("a" + i + " spam 0.2"));
            siteOf.put("a" + i, i % 5);
        }
        PairedComparison comparison =
                PairedComparison.of(Guesses.LABELS, bad, good, new SamplingUnits("site", siteOf), 1);
        assertThat(comparison.articles()).isEqualTo(40);
        assertThat(comparison.units()).isEqualTo(new PairedComparison.Units("site", 5, 5));
        assertThat(comparison.sentence("A", "B")).startsWith("Undecided: A and B differ on 5 sites");
    }

    /** Both models err alike, more in some articles than in others: whoever is called better, it is wrong. */
    @ParameterizedTest
    @CsvSource({"1, 40", "5, 40", "10, 200", "50, 80"})
    @Tag("slow")
    void ofTwoEqualModelsOneIsSeldomCalledBetter(int articles, int trials) {
        SplittableRandom random = new SplittableRandom(7L * articles);
        int claims = 0;
        for (int trial = 0; trial < trials; trial++) {
            List<Prediction> a = new ArrayList<>();
            List<Prediction> b = new ArrayList<>();
            for (int i = 0; i < articles; i++) {
                double errorsA = random.nextDouble() * 0.4;
                double errorsB = random.nextDouble() * 0.4;
                for (int p = 0; p < 6; p++) {
                    String row = "a" + i + (p % 3 == 0 ? " spam " : " on-topic ");
                    a.addAll(Guesses.of(row + (p % 3 == 0 == random.nextDouble() >= errorsA ? 0.9 : 0.1)));
                    b.addAll(Guesses.of(row + (p % 3 == 0 == random.nextDouble() >= errorsB ? 0.9 : 0.1)));
                }
            }
            claims += compare(a, b).sentence("A", "B").contains("is better than") ? 1 : 0;
        }
        assertThat(claims).isLessThanOrEqualTo(trials * 5 / 100);
    }

    @Test
    void otherRowsAreRefused() {
        assertThatThrownBy(() -> compare(Guesses.of("x spam 0.9"), Guesses.of("y spam 0.9")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("row 0 is not the same");
    }
}
