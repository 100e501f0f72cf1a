package org.parasift.features.internal.network;

import java.util.function.IntFunction;

/** A matrix with two or four bits per value, and a scale of one byte per row; {@link RowSum} reads it. Immutable and thread-safe. */
public final class QuantizedRows {
    /** The distance between levels that suits normally distributed values, in standard deviations (Max 1960). */
    private static final double TWO_BIT_STEP = 0.996;

    private static final double FOUR_BIT_STEP = 0.335;
    private static final int MAX_SCALE = 255;

    private final int columns;
    private final int bits;
    private final float step;

    /** For each row, its scale and then its levels, low bits first. */
    private final byte[] bytes;

    /** Wraps the results of the accessors, and throws {@link IllegalArgumentException} if they do not match. */
    public QuantizedRows(int columns, int bits, float step, byte[] bytes) {
        if ((bits != 2 && bits != 4) || columns < 1 || columns > 1024 || columns * bits % Long.SIZE != 0) {
            throw new IllegalArgumentException(
                    columns + " columns of " + bits + " bits (expected a multiple of 64 bits)");
        }
        if (!(step >= 0 && step < 1) || bytes.length == 0 || bytes.length % rowSize(columns, bits) != 0) {
            throw new IllegalArgumentException(bytes.length + " bytes in steps of " + step + " are not a matrix");
        }
        this.columns = columns;
        this.bits = bits;
        this.step = step;
        this.bytes = bytes;
    }

    /** Quantizes the rows that a function returns. It is called twice for each. */
    public static QuantizedRows of(int rows, int columns, int bits, IntFunction<float[]> values) {
        double largest = Float.MIN_NORMAL;
        for (int row = 0; row < rows; row++) {
            largest = Math.max(largest, scale(values.apply(row), bits));
        }
        float step = (float) (largest / MAX_SCALE);
        int rowSize = rowSize(columns, bits);
        byte[] bytes = new byte[rows * rowSize];
        for (int row = 0; row < rows; row++) {
            float[] own = values.apply(row);
            long scale = Math.min(MAX_SCALE, Math.round(scale(own, bits) / step));
            bytes[row * rowSize] = (byte) scale;
            for (int column = 0; scale > 0 && column < columns; column++) {
                int level = Math.round(own[column] / (scale * step) + middle(bits));
                int bounded = Math.max(0, Math.min((1 << bits) - 1, level));
                bytes[row * rowSize + 1 + column * bits / Byte.SIZE] |= (byte) (bounded << (column * bits % Byte.SIZE));
            }
        }
        return new QuantizedRows(columns, bits, step, bytes);
    }

    private static double scale(float[] row, int bits) {
        double squares = 0;
        for (float value : row) {
            squares += value * value;
        }
        return Math.sqrt(squares / row.length) * (bits == 2 ? TWO_BIT_STEP : FOUR_BIT_STEP);
    }

    private static float middle(int bits) {
        return ((1 << bits) - 1) / 2f;
    }

    private static int rowSize(int columns, int bits) {
        return 1 + columns * bits / Byte.SIZE;
    }

    /** Returns the number of bytes per row. */
    int rowSize() {
        return rowSize(columns, bits);
    }

    public int rows() {
        return bytes.length / rowSize(columns, bits);
    }

    public int columns() {
        return columns;
    }

    public int bits() {
        return bits;
    }

    public float step() {
        return step;
    }

    /** Returns the stored rows, which must not be modified. */
    public byte[] bytes() {
        return bytes;
    }
}
