package org.parasift.features.internal.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowSumTest {
    private static final int ROWS = 50;
    private static final int COLUMNS = 64;

    /** A thousand rows overflow the lanes several times. */
    @ParameterizedTest
    @CsvSource({"2, 1", "2, 1000", "4, 1", "4, 1000"})
    void equalsTheSumOfTheDecodedRows(int bits, int count) {
        Random random = new Random(1);
        byte[] bytes = new byte[ROWS * (1 + COLUMNS * bits / 8)];
        random.nextBytes(bytes);
        QuantizedRows matrix = new QuantizedRows(COLUMNS, bits, 0.001f, bytes);
        RowSum sum = new RowSum(matrix);
        float[] expected = new float[COLUMNS + 3];
        for (int i = 0; i < count; i++) {
            int start = random.nextInt(ROWS) * matrix.rowSize();
            sum.add(start / matrix.rowSize());
            for (int column = 0; column < COLUMNS; column++) {
                int level = bytes[start + 1 + column * bits / 8] >> (column * bits % 8) & ((1 << bits) - 1);
                expected[3 + column] += 0.5f * 0.001f * (bytes[start] & 0xFF) * (level - ((1 << bits) - 1) / 2f);
            }
        }
        float[] actual = new float[COLUMNS + 3];
        sum.moveTo(actual, 3, 0.5f);
        assertThat(actual).containsExactly(expected, within(1e-3f));
    }

    @ParameterizedTest
    @CsvSource({"2, 0.13", "4, 0.015"})
    void quantizingLosesLittleOfNormalValues(int bits, double lostVariance) {
        Random random = new Random(1);
        float[][] values = new float[ROWS][COLUMNS];
        for (float[] row : values) {
            for (int column = 0; column < COLUMNS; column++) {
                row[column] = (float) random.nextGaussian();
            }
        }
        RowSum sum = new RowSum(QuantizedRows.of(ROWS, COLUMNS, bits, row -> values[row]));
        double squares = 0;
        for (int row = 0; row < ROWS; row++) {
            float[] error = values[row].clone();
            sum.add(row);
            sum.moveTo(error, 0, -1);
            for (float value : error) {
                squares += value * value;
            }
        }
        assertThat(squares / ROWS / COLUMNS).isLessThan(lostVariance);
    }

    @Test
    void aPartialRowIsRefused() {
        assertThatThrownBy(() -> new QuantizedRows(16, 4, 0.1f, new byte[10])).hasMessageContaining("not a matrix");
    }
}
