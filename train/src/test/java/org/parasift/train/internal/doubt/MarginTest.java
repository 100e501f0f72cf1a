package org.parasift.train.internal.doubt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MarginTest {
    private static final List<String> TWO = List.of("a", "b");
    private static final List<String> THREE = List.of("a", "b", "c");

    /** Returns a margin as the factor by which the odds must change. */
    private static double factor(Margin margin, String predicted, double... probabilities) {
        return Math.exp(margin.of(List.of(predicted), label -> probabilities[THREE.indexOf(label)]));
    }

    @Test
    void withoutThresholdsItIsTheLeadOverTheRunnerUp() {
        Margin margin = new Margin.OneLabel(THREE, Map.of(), Map.of());
        assertThat(factor(margin, "b", 0.1, 0.6, 0.3)).isCloseTo(2, within(1e-9));
        assertThat(factor(margin, "a", 0.45, 0.1, 0.45)).isEqualTo(1);
        assertThat(margin.of(List.of("a"), label -> label.equals("a") ? 1 : 0)).isFinite();
    }

    @Test
    void selectedAndFixedThresholdsMoveTheBoundaryAlike() {
        for (Margin margin : List.of(
                new Margin.OneLabel(TWO, Map.of("a", 0.8, "b", 0.2), Map.of()),
                new Margin.OneLabel(TWO, Map.of("a", 0.4, "b", 0.6), Map.of("b", 0.2)))) {
            assertThat(factor(margin, "b", 0.8, 0.2)).isCloseTo(1, within(1e-9));
            assertThat(factor(margin, "b", 0.5, 0.5)).isCloseTo(4, within(1e-9));
            assertThat(factor(margin, "a", 0.9, 0.1)).isCloseTo(2.25, within(1e-9));
        }
    }

    @Test
    void aLabelThatHasReachedItsThresholdIgnoresRivalsWithoutOne() {
        Margin margin = new Margin.OneLabel(THREE, Map.of(), Map.of("c", 0.1));
        assertThat(factor(margin, "c", 0.25, 0.25, 0.5)).isCloseTo(9, within(1e-9));
        assertThat(factor(margin, "a", 0.495, 0.495, 0.01)).isEqualTo(1);
    }

    @Test
    void ofSeveralLabelsTheOneNearestToItsThresholdCounts() {
        Margin margin = new Margin.SeveralLabels(THREE, 0.5, Map.of("c", 0.2), false);
        assertThat(factor(margin, "a", 0.75, 0.01, 0.01)).isCloseTo(3, within(1e-9));
        assertThat(factor(margin, "a", 0.75, 0.01, 0.2)).isEqualTo(1);
    }

    @Test
    void aLabelThatIsOnlyPredictedForLackOfOthersCompetesWithThem() {
        assertThat(factor(new Margin.SeveralLabels(THREE, 0.5, Map.of(), true), "a", 0.1, 0.1, 0.01))
                .isEqualTo(1);
        assertThat(factor(new Margin.SeveralLabels(THREE, 0.5, Map.of(), false), "a", 0.1, 0.1, 0.01))
                .isCloseTo(9, within(1e-9));
    }
}
