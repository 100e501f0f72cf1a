package org.parasift.features.internal.hash;

import java.util.Arrays;

/**
 * Assigns consecutive numbers to distinct 64-bit keys, in order of first occurrence. The keys must be hashes, because
 * their low bits select the slot. Reusable, and not thread-safe while keys are added.
 */
public final class DistinctKeys {
    /** Open addressing. A slot holds a key's number plus 1, or 0 if it is empty. */
    private int[] slots = new int[4 * 512];

    private long[] keys = new long[512];
    /** The number of slots in use minus 1. It is sized for the current article, not for the largest so far. */
    private int mask;

    /** The number of keys that fit in the slots in use. */
    private int room;

    private int size;

    /** Creates an empty table. */
    public DistinctKeys() {}

    /** Removes all keys. {@code likely} estimates the next number of keys; the table grows if there are more. */
    public void clear(int likely) {
        size = 0;
        room = Math.min(Math.max(1, likely), keys.length);
        mask = Integer.highestOneBit(room) * 4 - 1;
        // Clearing also brings the slots into the cache, much faster than the random accesses that follow would.
        Arrays.fill(slots, 0, mask + 1, 0);
    }

    public int size() {
        return size;
    }

    /** Returns the backing array of keys, indexed by number. It must not be modified. */
    public long[] keys() {
        return keys;
    }

    /** Returns the number of a key. A new key is added and gets the previous {@link #size()} as its number. */
    public int number(long key) {
        if (size == room) {
            grow();
        }
        int slot = slot(key);
        int stored = slots[slot] - 1;
        // Whether a key is new is unpredictable, so a mask takes the place of a branch.
        int isNew = stored >> 31;
        int number = (stored & ~isNew) | (size & isNew);
        keys[size] = key;
        slots[slot] = number + 1;
        size -= isNew;
        return number;
    }

    /** Returns the number of a key, or -1 if it is absent. */
    public int find(long key) {
        return slots[slot(key)] - 1;
    }

    /** Returns the slot that holds a key, or the empty slot for it. The loop repeats only after a collision. */
    private int slot(long key) {
        for (int slot = (int) key & mask; ; slot = (slot + 1) & mask) {
            int number = slots[slot] - 1;
            long difference = keys[number & ~(number >> 31)] ^ key;
            if (((difference | -difference) & ~number) >= 0) {
                return slot;
            }
        }
    }

    private void grow() {
        if (room == keys.length) {
            keys = Arrays.copyOf(keys, 2 * keys.length);
            slots = new int[Integer.highestOneBit(keys.length) * 4];
        } else {
            Arrays.fill(slots, 0);
        }
        room = keys.length;
        mask = slots.length - 1;
        for (int number = 0; number < size; number++) {
            slots[slot(keys[number])] = number + 1;
        }
    }
}
