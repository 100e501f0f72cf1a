package org.parasift.io.internal.ids;

import org.parasift.io.internal.record.NameValues;

/** A set of ids, stored as 64-bit hashes in a table with linear probing. Not thread-safe. */
final class IdSet {
    /** The memory of an id: the table is at least a quarter full, and is copied when it grows. */
    static final int BYTES_PER_ID = 48;

    private static final long FREE = 0;

    /** Spreads a hash over its high bits, which select the slot. */
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private long[] slots = new long[16];
    private int size;

    int size() {
        return size;
    }

    boolean contains(String id) {
        return size > 0 && slots[slotOf(hash(id))] != FREE;
    }

    /** Adds an id, and returns whether it is new. */
    boolean add(String id) {
        long hash = hash(id);
        int slot = slotOf(hash);
        if (slots[slot] != FREE) {
            return false;
        }
        slots[slot] = hash;
        if (++size > slots.length / 2) {
            grow();
        }
        return true;
    }

    private static long hash(String id) {
        long hash = NameValues.hash(id);
        return hash == FREE ? 1 : hash;
    }

    /** Returns the slot that has a hash, or else the free one for it. */
    private int slotOf(long hash) {
        int mask = slots.length - 1;
        int slot = (int) ((hash * GOLDEN_RATIO) >>> Long.numberOfLeadingZeros(mask));
        while (slots[slot] != FREE && slots[slot] != hash) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void grow() {
        long[] old = slots;
        slots = new long[2 * old.length];
        for (long hash : old) {
            if (hash != FREE) {
                slots[slotOf(hash)] = hash;
            }
        }
    }
}
