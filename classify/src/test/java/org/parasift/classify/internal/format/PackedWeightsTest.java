package org.parasift.classify.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ModelFormatException;

class PackedWeightsTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 20})
    void weightsRoundTrip(int columns) {
        SplittableRandom random = new SplittableRandom(columns);
        for (int spread : new int[] {1, 2, 5, 30, 128}) {
            byte[] weights = new byte[columns * 200];
            for (int i = 0; i < weights.length; i++) {
                weights[i] = (byte) random.nextInt(-spread, spread);
            }
            byte[] packed = PackedWeights.pack(weights, columns);
            assertThat(PackedWeights.unpack(packed, weights.length, columns)).isEqualTo(weights);
        }
        assertThat(PackedWeights.unpack(PackedWeights.pack(new byte[0], columns), 0, columns))
                .isEmpty();
    }

    @Test
    void bitsMatchTheFormat() {
        // Width 0: 0 is coded as 0, -1 as 10 and 1 as 110, padded with zeros.
        assertThat(PackedWeights.pack(new byte[] {0, -1, 1}, 1)).containsExactly(0, 0b01011000);
        // Width 2 is best for 2 and 3, which map to 4 (coded 10 00) and 6 (coded 10 10).
        assertThat(PackedWeights.pack(new byte[] {2, 3}, 1)).containsExactly(2, (byte) 0b10001010);
    }

    @Test
    void manyZerosTakeABitEach() {
        byte[] weights = new byte[8000];
        weights[7] = 127;
        assertThat(PackedWeights.pack(weights, 1)).hasSizeLessThan(1 + 1000 + 34);
    }

    @Test
    void everyWeightSurvivesAmongZerosAtAnyBitPosition() {
        for (int weight = Byte.MIN_VALUE; weight <= Byte.MAX_VALUE; weight++) {
            for (int position = 0; position <= Long.SIZE; position++) {
                byte[] weights = new byte[400];
                weights[position] = (byte) weight;
                weights[weights.length - 1] = (byte) weight;
                assertThat(PackedWeights.unpack(PackedWeights.pack(weights, 1), weights.length, 1))
                        .isEqualTo(weights);
            }
        }
    }

    @Test
    void aCodeBeyondEightBitsIsRejected() {
        byte[] ones = new byte[40];
        Arrays.fill(ones, 1, ones.length, (byte) -1);
        assertThatThrownBy(() -> PackedWeights.unpack(ones, 1, 1)).hasMessage("packed weight 0 is too large");
        assertThatThrownBy(() -> PackedWeights.unpack(new byte[] {7, (byte) 0b11000000, 0}, 1, 1))
                .hasMessage("packed weight 0 is too large");
    }

    @Test
    void malformedInputIsRejected() {
        byte[] packed = PackedWeights.pack(new byte[] {5, -3, 100, 0, 1, 2}, 2);
        for (int size = 0; size < packed.length; size++) {
            byte[] part = Arrays.copyOf(packed, size);
            assertThatThrownBy(() -> PackedWeights.unpack(part, 6, 2)).isInstanceOf(ModelFormatException.class);
        }
        byte[] longer = Arrays.copyOf(packed, packed.length + 1);
        assertThatThrownBy(() -> PackedWeights.unpack(longer, 6, 2)).hasMessageContaining("1 bytes too many");
        assertThatThrownBy(() -> PackedWeights.unpack(packed, 1L << 31, 2)).hasMessageContaining("at least a bit each");
        byte[] wide = packed.clone();
        wide[0] = 8;
        assertThatThrownBy(() -> PackedWeights.unpack(wide, 6, 2)).hasMessageContaining("width 8");
    }
}
