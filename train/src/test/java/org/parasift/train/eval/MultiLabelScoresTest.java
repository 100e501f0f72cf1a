package org.parasift.train.eval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MultiLabelScoresTest {
    @Test
    void averagesOverDecisionsAndOverLabels() {
        MultiLabelScores scores = MultiLabelScores.of(
                List.of(List.of("a", "b"), List.of("a"), List.of(), List.of("c"), List.of("a")),
                List.of(List.of("b", "a"), List.of("a", "b"), List.of(), List.of("d"), List.of()));
        assertThat(scores.perLabel())
                .containsExactly(
                        Map.entry("a", new MultiLabelScores.Counts(3, 2, 2)),
                        Map.entry("b", new MultiLabelScores.Counts(1, 2, 1)),
                        Map.entry("c", new MultiLabelScores.Counts(1, 0, 0)),
                        Map.entry("d", new MultiLabelScores.Counts(0, 1, 0)));
        assertThat(scores.microF1()).isEqualTo(0.6);
        assertThat(scores.macroF1()).isCloseTo((0.8 + 2.0 / 3) / 4, within(1e-12));
        assertThat(scores.subsetAccuracy()).isEqualTo(0.4);
    }

    @Test
    void noLabelAtAllGivesZeroRatherThanNaN() {
        MultiLabelScores scores = MultiLabelScores.of(List.of(List.<String>of()), List.of(List.<String>of()));
        assertThat(scores.microF1()).isZero();
        assertThat(scores.macroF1()).isZero();
        assertThat(scores.subsetAccuracy()).isEqualTo(1);
    }
}
