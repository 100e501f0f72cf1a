package org.parasift.train.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RadixSortTest {
    private static final double[] TIED = {0, -0.0, 1, 0.5, Math.nextUp(0.5), Double.MIN_VALUE, -1, -2, Double.NaN};

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 1000})
    void ordersAsAStableSortDoes(int count) {
        SplittableRandom random = new SplittableRandom(count);
        double[] values = new double[count + 3];
        Arrays.setAll(values, i -> random.nextBoolean() ? random.nextDouble() : TIED[random.nextInt(TIED.length)]);
        int[] expected = IntStream.range(0, count)
                .boxed()
                .sorted((a, b) -> Double.compare(values[b], values[a]))
                .mapToInt(i -> i)
                .toArray();
        assertThat(RadixSort.descending(values, count)).isEqualTo(expected);
    }
}
