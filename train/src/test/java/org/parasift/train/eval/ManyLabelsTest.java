package org.parasift.train.eval;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.metrics.FloatList;

/** Many labels need no memory for copies of the probabilities or for empty cells. */
class ManyLabelsTest {
    @Test
    void aPredictionSharesFloatProbabilities() {
        List<Double> floats = FloatList.of(new float[] {0.25f, 0.75f});

        assertThat(new Prediction(Example.ofText("a", "text", "spam", ""), "spam", floats).probabilities())
                .isSameAs(floats)
                .containsExactly(0.25, 0.75);
    }

    @Test
    void theConfusionMatrixOmitsZerosAbove200Labels() {
        assertThat(cells(200)).hasSize(200 * 200);
        assertThat(cells(201)).doesNotContain(0L);
        assertThat(cells(201).stream().mapToLong(Long::longValue).sum()).isEqualTo(300);
    }

    private static List<Long> cells(int labels) {
        List<Prediction> rows = SimulatedPredictions.of(300, 1, labels, 1);
        return Scores.of(SimulatedPredictions.labels(labels), rows, 1, Intervals.NONE).confusion().values().stream()
                .flatMap(row -> row.values().stream())
                .toList();
    }
}
