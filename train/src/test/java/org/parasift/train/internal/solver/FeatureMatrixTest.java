package org.parasift.train.internal.solver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FeatureMatrixTest {
    @Test
    void keepsTheMostFrequentColumnsAndNoneOfATie() {
        FeatureMatrix matrix = FeatureMatrix.of(
                List.of("a", "b"),
                List.of(
                        new FeatureMatrix.Row(new int[] {0, 1, 3}, new float[] {1, 2, 3}, 0, 1),
                        new FeatureMatrix.Row(new int[] {2}, new float[] {4}, 1, 1),
                        new FeatureMatrix.Row(new int[] {3, 1}, new float[] {5, 6}, 1, 1)),
                4);
        FeatureMatrix frequent = matrix.mostFrequentColumns(3);
        assertThat(frequent.keys()).containsExactly(1, 3);
        assertThat(frequent.start()).containsExactly(0, 2, 2, 4);
        assertThat(frequent.column()).containsExactly(0, 1, 1, 0);
        assertThat(frequent.value()).containsExactly(2, 3, 5, 6);
        assertThat(matrix.mostFrequentColumns(4)).isSameAs(matrix);
    }
}
