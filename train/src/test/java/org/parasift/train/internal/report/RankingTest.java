package org.parasift.train.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RankingTest {
    @Test
    void aSizeLimitLeavesNoGapInTheRanking() {
        Ranking ranking = new Ranking(10, 100);
        ranking.add(0.9, 60, () -> View.of("id", "first"));
        ranking.add(0.5, 60, () -> View.of("id", "too large"));
        ranking.add(0.1, 1, () -> View.of("id", "small, but ranked below one that is left out"));
        ranking.add(0.7, 40, () -> View.of("id", "second"));

        assertThat(ranking.items()).containsExactly(View.of("id", "first"), View.of("id", "second"));
        assertThat(ranking.view("")).containsEntry("count", "4").containsEntry("truncated", "2");
    }
}
