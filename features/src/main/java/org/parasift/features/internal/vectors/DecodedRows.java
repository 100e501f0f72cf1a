package org.parasift.features.internal.vectors;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Keeps rows of a {@link VectorTable} as floats, which take eight times the memory and can be added with SIMD instructions. It
 * keeps the rows that are used first, which include the frequent ones. Thread-safe.
 */
final class DecodedRows {
    /** At most 24 MB, which hold 32,768 rows of the built-in table, and less in a small heap. */
    private static final long MAX_BYTES =
            Math.min(24 << 20, Runtime.getRuntime().maxMemory() / 32);

    /** A shorter row is counted with this many dimensions, because its array has a header too. */
    private static final int MIN_DIMENSIONS = 16;

    private final AtomicReferenceArray<float @Nullable []> vectors;
    private final AtomicInteger room;

    DecodedRows(int rows, int dimensions) {
        vectors = new AtomicReferenceArray<>(rows);
        room = new AtomicInteger((int) (MAX_BYTES / Float.BYTES / Math.max(MIN_DIMENSIONS, dimensions)));
    }

    /** Returns a vector that must not be modified, or null if it has not been kept. */
    float @Nullable [] get(int row) {
        return vectors.get(row);
    }

    /** Keeps a copy of a vector if there is room. */
    void offer(int row, float[] vector) {
        if (room.get() > 0 && vectors.compareAndSet(row, null, vector.clone())) {
            room.decrementAndGet();
        }
    }
}
