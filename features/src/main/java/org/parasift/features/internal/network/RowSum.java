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
    private static final int PLACES = 4;
    private static final int LANE_BITS = 16;
    private static final int LANE = 0xFFFF;
    private static final long LOWEST_BITS = 0x0001_0001_0001_0001L;

    private final QuantizedRows matrix;
    private final int matrixRows;
    private final int maxLevel;
    private final long[] sums = new long[PLACES];
    private int[] rows = new int[256];
    private int[] scales = new int[256];

    private int size;

    @SuppressWarnings("UnusedVariable") // keeps the compiler from removing the reads
    private int lastBytes;

    public RowSum(QuantizedRows matrix) {
        this.matrix = matrix;
        this.matrixRows = matrix.rows();
        this.maxLevel = (1 << matrix.bits()) - 1;
    }

    /** Selects a row for the next sum. */
    public void add(int row) {
        reserve(1);
        rows[size++] = row;
    }

    /** Selects the rows of the features in one bag of a unit. */
    public void addBag(EncodedUnit unit, int bag) {
        int first = unit.bagStart(bag);
        int count = unit.bagEnd(bag) - first;
        reserve(count);
        int[] selected = rows;
        int start = size;
        int tableRows = matrixRows;
        for (int i = 0; i < count; i++) {
            selected[start + i] = unit.row(first + i, tableRows);
        }
        size += count;
    }

    private void reserve(int count) {
        if (size + count > rows.length) {
            rows = Arrays.copyOf(rows, 2 * (size + count));
            scales = new int[rows.length];
        }
    }

    /** Adds a multiple of the sum of the selected rows to an array, from an index on, and starts another sum. */
    public void moveTo(float[] into, int at, float factor) {
        int remaining = fetchScales();
        for (int from = 0, to; from < size; from = to) {
            // Takes as many rows as cannot overflow a lane, which is usually all of them.
            int scaleSum = remaining;
            for (to = size; scaleSum * maxLevel > LANE; to--) {
                scaleSum -= scales[to - 1];
            }
            addLevels(from, to, scaleSum * (maxLevel / 2f), into, at, factor * matrix.step());
            remaining -= scaleSum;
        }
        size = 0;
    }

    /**
     * Returns the sum of the scales. It also reads the end of each row, which is often in the next cache line: sums of random
     * rows then take 9% less time.
     */
    private int fetchScales() {
        byte[] bytes = matrix.bytes();
        int rowSize = matrix.rowSize();
        int[] selected = rows;
        int[] into = scales;
        int sum = 0;
        int last = 0;
        for (int i = 0, count = size; i < count; i++) {
            int start = selected[i] * rowSize;
            int scale = bytes[start] & 0xFF;
            last |= bytes[start + rowSize - 1];
            into[i] = scale;
            sum += scale;
        }
        lastBytes = last;
        return sum;
    }

    private void addLevels(int from, int to, float middle, float[] into, int at, float factor) {
        int bits = matrix.bits();
        int perLane = LANE_BITS / bits;
        for (int offset = 1, column = at; offset < matrix.rowSize(); offset += Long.BYTES, column += LANES * perLane) {
            for (int place = 0; place < perLane; place += PLACES) {
                sumPlaces(from, to, offset, place * bits);
                for (int i = 0; i < PLACES; i++) {
                    long lanes = sums[i];
                    for (int lane = 0; lane < LANES; lane++, lanes >>>= LANE_BITS) {
                        into[column + lane * perLane + place + i] += factor * ((int) (lanes & LANE) - middle);
                    }
                }
            }
        }
    }

    /** Sums four adjacent levels of each lane, from eight bytes of each row. */
    private void sumPlaces(int from, int to, int offset, int shift) {
        byte[] bytes = matrix.bytes();
        int rowSize = matrix.rowSize();
        int bits = matrix.bits();
        long mask = maxLevel * LOWEST_BITS;
        long first = 0;
        long second = 0;
        long third = 0;
        long fourth = 0;
        for (int i = from; i < to; i++) {
            long levels = (long) LONGS.get(bytes, rows[i] * rowSize + offset) >>> shift;
            long scale = scales[i];
            first += (levels & mask) * scale;
            levels >>>= bits;
            second += (levels & mask) * scale;
            levels >>>= bits;
            third += (levels & mask) * scale;
            fourth += (levels >>> bits & mask) * scale;
        }
        sums[0] = first;
        sums[1] = second;
        sums[2] = third;
        sums[3] = fourth;
    }
}
