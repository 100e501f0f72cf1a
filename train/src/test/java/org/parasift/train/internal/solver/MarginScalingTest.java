package org.parasift.train.internal.solver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MarginScalingTest {

    private static final int ROWS = 10_000;

    @Test
    void itFindsTheLogisticFunctionBehindTheMargins() {
        MarginScaling scaling = fit(5, -2);

        assertThat(probability(scaling, 0)).isBetween(0.10, 0.14);
        assertThat(probability(scaling, 0.4f)).isBetween(0.47, 0.53);
        assertThat(probability(scaling, 0.8f)).isBetween(0.86, 0.90);
    }

    @Test
    void marginsThatPointTheWrongWayDoNotReverseTheModel() {
        MarginScaling scaling = fit(-3, 0);

        assertThat(probability(scaling, 1)).isBetween(0.5, 0.7);
        assertThat(probability(scaling, -1)).isBetween(0.3, 0.5);
    }

    /** Fits rows whose log-odds of the second label are linear in the margin. */
    private static MarginScaling fit(double slope, double intercept) {
        SplittableRandom random = new SplittableRandom(3);
        float[][] margins = new float[ROWS][];
        List<FeatureMatrix.Row> rows = new ArrayList<>();
        for (int r = 0; r < ROWS; r++) {
            margins[r] = new float[] {random.nextFloat(-1, 1)};
            boolean isSecond = random.nextDouble() < 1 / (1 + Math.exp(-(slope * margins[r][0] + intercept)));
            rows.add(new FeatureMatrix.Row(new int[0], new float[0], isSecond ? 1 : 0, 1));
        }
        return MarginScaling.fit(
                margins,
                FeatureMatrix.of(List.of("a", "b"), rows, 0),
                IntStream.range(0, ROWS).toArray());
    }

    private static double probability(MarginScaling scaling, float margin) {
        double[] probabilities = new double[2];
        scaling.probabilities(new float[] {margin}, probabilities);
        return probabilities[1];
    }
}
