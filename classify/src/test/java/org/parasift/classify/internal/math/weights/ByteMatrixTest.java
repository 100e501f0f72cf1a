package org.parasift.classify.internal.math.weights;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.features.internal.sparse.FeatureBuffer;

class ByteMatrixTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 21})
    void aScoreIsExactlyTheSumOfItsTermsInOrder(int columns) {
        SplittableRandom random = new SplittableRandom(columns);
        long[] keys = LongStream.range(0, 50).map(row -> row << 57 | row).toArray();
        byte[] levels = new byte[keys.length * columns];
        random.nextBytes(levels);
        double[] bias = random.doubles(columns).toArray();
        List<Float> scales = Stream.generate(random::nextFloat).limit(columns).toList();
        LinearWeights weights = LinearWeights.quantized(bias, keys, levels, new Quantization(Long.SIZE, scales));

        FeatureBuffer vector = new FeatureBuffer();
        double[] expected = bias.clone();
        for (int row = keys.length - 1; row >= 0; row -= 2) {
            float value = random.nextFloat();
            vector.add(keys[row], value);
            vector.add(random.nextLong(), 1); // unknown
            for (int column = 0; column < columns; column++) {
                expected[column] += (double) value * (scales.get(column) * levels[row * columns + column]);
            }
        }
        double[] scores = new double[columns];
        weights.score(vector, scores);

        assertThat(scores).containsExactly(expected);
        assertThat(weights.levels()).isEqualTo(levels);
    }
}
