package org.parasift.classify.internal.parts.unrelated;

import java.io.IOException;
import java.util.Arrays;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;

/**
 * A table of weights that takes one bit per row, and one byte more if the weight is not 0. It is used as it is stored, so
 * loading decodes nothing. Immutable and thread-safe.
 */
final class SparseWeights {
    /** Smaller weights are stored as 0. There are many of them, and they hardly change a score. */
    private static final int MIN_LEVEL = 3;

    private final int size;
    private final float step;

    /** One bit per row, low bits first: whether it has a level. */
    private final long[] present;

    /** The weights that are not 0, as multiples of the step. */
    private final byte[] levels;

    /** For each word of {@link #present}, the number of levels before it. */
    private final int[] ranks;

    private SparseWeights(int size, float step, long[] present, byte[] levels) {
        ContentWeights.requireBounded(step * Byte.MAX_VALUE);
        this.size = size;
        this.step = step;
        this.present = present;
        this.levels = levels;
        this.ranks = new int[present.length];
        int count = 0;
        for (int i = 0; i < present.length; i++) {
            ranks[i] = count;
            count += Long.bitCount(present[i]);
        }
        if (count != levels.length) {
            throw new IllegalArgumentException(levels.length + " sparse weights (expected " + count + ")");
        }
    }

    /** Quantizes a weight for each row. */
    static SparseWeights of(float[] weights) {
        float step = ContentWeights.largest(weights) / Byte.MAX_VALUE;
        long[] present = new long[words(weights.length)];
        byte[] levels = new byte[weights.length];
        int count = 0;
        for (int row = 0; row < weights.length; row++) {
            byte level = (byte) Math.rint(weights[row] / step);
            if (Math.abs(level) >= MIN_LEVEL) {
                present[row / Long.SIZE] |= 1L << row;
                levels[count++] = level;
            }
        }
        return new SparseWeights(weights.length, step, present, Arrays.copyOf(levels, count));
    }

    private static int words(int rows) {
        return (int) ((rows + Long.SIZE - 1L) / Long.SIZE);
    }

    int size() {
        return size;
    }

    double get(int row) {
        long word = present[row / Long.SIZE];
        long bit = 1L << row;
        return (word & bit) == 0 ? 0 : (double) step * levels[ranks[row / Long.SIZE] + Long.bitCount(word & (bit - 1))];
    }

    void write(ModelWriter to) throws IOException {
        to.writeInt(size);
        to.writeFloat(step);
        to.writeEach(present.length, i -> to.writeLong(present[i]));
        to.writeBlock(levels);
    }

    static SparseWeights read(ModelReader from) {
        int size = from.readInt("rows of sparse weights");
        if (size < 0) {
            throw new IllegalArgumentException(size + " rows of sparse weights (expected 0 or more)");
        }
        return new SparseWeights(
                size,
                from.readFloats(1, "step of sparse weights")[0],
                from.readLongs(words(size), "rows with a weight"),
                from.readBlock("sparse weights"));
    }
}
