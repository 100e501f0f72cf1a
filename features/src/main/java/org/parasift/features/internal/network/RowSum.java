package org.parasift.features.internal.network;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Sums rows of a {@link QuantizedRows} matrix. Owned by one thread.
 *
 * <p>The rows are fetched in one loop, so that their cache misses overlap. Their levels are then added as integers, four to a
 * {@code long}.
 */
public final class RowSum {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int LANES = 4;
    private static final int LANE_BITS = 16;
    private static final int LANE = 0xFFFF;
    private static final long LOWEST_BITS = 0x0001_0001_0001_0001L;

    private final QuantizedRows matrix;
    private final int maxLevel;
    private int[] rows = new int[256];
    private int[] scales = new int[256];
    private long[] levels = new long[256];
    private int size;

    public RowSum(QuantizedRows matrix) {
        this.matrix = matrix;
        this.maxLevel = (1 << matrix.bits()) - 1;
    }

    /** Selects a row for the next sum. */
    public void add(int row) {
        if (size == rows.length) {
            rows = Arrays.copyOf(rows, 2 * size);
            scales = new int[2 * size];
            levels = new long[2 * size];
        }
        rows[size++] = row;
    }

    /** Adds a multiple of the sum of the selected rows to an array, from an index on, and starts another sum. */
    public void moveTo(float[] into, int at, float factor) {
        byte[] bytes = matrix.bytes();
        int rowSize = matrix.rowSize();
        for (int i = 0; i < size; i++) {
            scales[i] = bytes[rows[i] * rowSize] & 0xFF;
        }
        for (int from = 0, to = 0; from < size; from = to) {
            int scaleSum = 0;
            while (to < size && (scaleSum + scales[to]) * maxLevel <= LANE) {
                scaleSum += scales[to++];
            }
            for (int offset = 1, column = at; offset < rowSize; offset += Long.BYTES) {
                for (int i = from; i < to; i++) {
                    levels[i] = (long) LONGS.get(bytes, rows[i] * rowSize + offset);
                }
                addLevels(from, to, scaleSum, into, column, factor * matrix.step());
                column += Long.SIZE / matrix.bits();
            }
        }
        size = 0;
    }

    /** Adds the columns in {@link #levels}, for rows whose sum cannot overflow a lane. */
    private void addLevels(int from, int to, int scaleSum, float[] into, int at, float factor) {
        int perLane = LANE_BITS / matrix.bits();
        long mask = maxLevel * LOWEST_BITS;
        float middle = scaleSum * (maxLevel / 2f);
        for (int place = 0; place < perLane; place++) {
            int shift = place * matrix.bits();
            long sums = 0;
            for (int i = from; i < to; i++) {
                sums += (levels[i] >>> shift & mask) * scales[i];
            }
            for (int lane = 0; lane < LANES; lane++) {
                into[at + lane * perLane + place] += factor * ((int) (sums >>> (lane * LANE_BITS) & LANE) - middle);
            }
        }
    }
}
