package org.parasift.classify.internal.parts.markup;

/** A map from hashes to numbers with a fixed capacity; absent keys map to 0. */
final class Counts {
    /** Keys that collide more often than this share a slot, which keeps the time linear for any input. */
    private static final int MAX_PROBES = 64;

    private final int[] slots;
    private final int shift;

    Counts(int capacity) {
        int bits = Integer.SIZE - Integer.numberOfLeadingZeros(capacity + capacity / 2 + 1);
        slots = new int[2 << bits];
        shift = Integer.SIZE - bits;
    }

    int get(int key) {
        return slots[slot(key) + 1];
    }

    /** Stores a non-zero value and returns the previous one. */
    int put(int key, int value) {
        int slot = slot(key);
        int old = slots[slot + 1];
        slots[slot] = key;
        slots[slot + 1] = value;
        return old;
    }

    /** Numbers distinct keys by the index at which each first appears. */
    static int[] groups(int[] keys) {
        Counts firsts = new Counts(keys.length);
        int[] groups = new int[keys.length];
        for (int i = 0; i < keys.length; i++) {
            int first = firsts.get(keys[i]);
            groups[i] = first == 0 ? i : first - 1;
            firsts.put(keys[i], groups[i] + 1);
        }
        return groups;
    }

    private int slot(int key) {
        int slot = ((key * 0x9E3779B9) >>> shift) * 2;
        for (int probe = 0; probe < MAX_PROBES && slots[slot + 1] != 0 && slots[slot] != key; probe++) {
            slot = (slot + 2) & (slots.length - 1);
        }
        return slot;
    }
}
