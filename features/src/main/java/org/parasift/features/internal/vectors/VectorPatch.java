package org.parasift.features.internal.vectors;

import java.nio.ByteBuffer;
import java.util.BitSet;

/**
 * Builds a serialized {@link VectorTable} from an earlier one and the rows that differ, so that a jar with both tables stores
 * their common rows once. {@code builder/vectors/README.md} describes the format.
 */
final class VectorPatch {
    /** The file signature, PSVP. */
    private static final int MAGIC = 0x50535650;

    /** The values that the 2-bit codes of a patch stand for. */
    private static final int[] LEVELS = {-7, -2, 2, 7};

    /** The two 4-bit values that each pair of codes stands for. */
    private static final byte[] PAIRS = new byte[LEVELS.length * LEVELS.length];

    static {
        for (int codes = 0; codes < PAIRS.length; codes++) {
            PAIRS[codes] = (byte) (LEVELS[codes >> 2] << 4 | (LEVELS[codes & 3] & 0xF));
        }
    }

    private VectorPatch() {}

    /** Returns the base table with some rows replaced and others appended. Its dimension is a multiple of 4. */
    static byte[] apply(byte[] baseBytes, byte[] patchBytes) {
        ByteBuffer base = ByteBuffer.wrap(baseBytes);
        int signature = base.getInt();
        int dimensions = base.getInt();
        int baseRows = base.getInt();
        byte splitsWords = base.get();
        byte[] baseEntries = block(base);

        ByteBuffer patch = ByteBuffer.wrap(patchBytes);
        if (patch.getInt() != MAGIC) {
            throw new IllegalArgumentException("invalid vector patch: wrong signature");
        }
        BitSet changed = BitSet.valueOf(block(patch));
        byte[] addedEntries = block(patch);

        int rows = Math.max(baseRows, changed.length());
        int rowSize = dimensions / 2;
        int growth = addedEntries.length + (rows - baseRows) * (Float.BYTES + rowSize);
        ByteBuffer out = ByteBuffer.allocate(baseBytes.length + growth);
        out.putInt(signature).putInt(dimensions).putInt(rows).put(splitsWords);
        out.putInt(baseEntries.length + addedEntries.length).put(baseEntries).put(addedEntries);
        int firstScale = out.position();
        int firstRow = firstScale + rows * Float.BYTES;
        out.put(firstScale, baseBytes, base.position(), baseRows * Float.BYTES);
        out.put(firstRow, baseBytes, base.position() + baseRows * Float.BYTES, baseRows * rowSize);

        int scaleAt = patch.position();
        int codesAt = scaleAt + changed.cardinality() * Float.BYTES;
        for (int row = changed.nextSetBit(0); row >= 0; row = changed.nextSetBit(row + 1)) {
            System.arraycopy(patchBytes, scaleAt, out.array(), firstScale + row * Float.BYTES, Float.BYTES);
            widen(patchBytes, codesAt, out.array(), firstRow + row * rowSize, rowSize / 2);
            scaleAt += Float.BYTES;
            codesAt += rowSize / 2;
        }
        return out.array();
    }

    /** Copies a number of bytes with 2-bit codes as 4-bit values. */
    private static void widen(byte[] codes, int from, byte[] values, int to, int count) {
        for (int i = 0; i < count; i++) {
            int four = codes[from + i];
            values[to + 2 * i] = PAIRS[four >> 4 & 0xF];
            values[to + 2 * i + 1] = PAIRS[four & 0xF];
        }
    }

    /** Reads a size and that many bytes. */
    private static byte[] block(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return bytes;
    }
}
