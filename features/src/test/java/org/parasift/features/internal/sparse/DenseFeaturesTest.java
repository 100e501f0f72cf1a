package org.parasift.features.internal.sparse;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.features.internal.hash.KeyTable;

class DenseFeaturesTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 192, 4096})
    void appendingThemEqualsAddingEachWhicheverTableWasSearchedBefore(int dimensions) {
        SplittableRandom random = new SplittableRandom(dimensions);
        long[] dense = random.longs(dimensions).toArray();
        KeyTable[] tables = {KeyTable.of(dense), KeyTable.of(new long[] {random.nextLong(), dense[0]})};
        FeatureBuffer reused = new FeatureBuffer();

        for (int text = 0; text < 60; text++) {
            FeatureBuffer expected = new FeatureBuffer();
            reused.clear();
            for (long key : random.longs(random.nextInt(600)).toArray()) {
                expected.add(key, 1);
                reused.add(key, 1);
            }
            if (random.nextBoolean()) {
                reused.find(tables[random.nextInt(2)]);
            }
            float[] values = new float[1 + dimensions];
            for (int i = 0; i < dimensions; i++) {
                values[1 + i] = random.nextInt(-2, 3);
                expected.add(dense[i], values[1 + i]);
            }
            reused.appendDense(dense, values, 1);

            KeyTable table = tables[random.nextInt(2)];
            assertThat(describe(reused, table)).isEqualTo(describe(expected.withoutZeros(), table));
        }
    }

    private static String describe(FeatureBuffer vector, KeyTable table) {
        vector.find(table);
        StringBuilder features = new StringBuilder();
        for (int i = 0; i < vector.size(); i++) {
            features.append(vector.key(i) + " " + vector.value(i) + " " + vector.row(i) + "\n");
        }
        return features.toString();
    }
}
