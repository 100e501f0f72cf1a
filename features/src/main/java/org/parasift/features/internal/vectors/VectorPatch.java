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
        for (int row = 0; row < rows; row++) {
            float scale = row < baseRows ? base.getFloat() : 0;
            out.putFloat(changed.get(row) ? patch.getFloat() : scale);
        }
        byte[] values = new byte[rowSize];
        for (int row = 0; row < rows; row++) {
            if (row < baseRows) {
                base.get(values);
            }
            if (changed.get(row)) {
                widen(patch, values);
            }
            out.put(values);
        }
        return out.array();
    }

    /** Reads a row of 2-bit codes as 4-bit values. */
    private static void widen(ByteBuffer patch, byte[] values) {
        for (int i = 0; i < values.length; i += 2) {
            int codes = patch.get();
            values[i] = pair(codes >> 4);
            values[i + 1] = pair(codes);
        }
    }

    /** Returns the values of the two lowest codes. */
    private static byte pair(int codes) {
        return (byte) (LEVELS[codes >> 2 & 3] << 4 | (LEVELS[codes & 3] & 0xF));
    }

    /** Reads a size and that many bytes. */
    private static byte[] block(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return bytes;
    }
}
