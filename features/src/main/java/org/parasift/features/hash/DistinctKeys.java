package org.parasift.features.hash;

import java.util.Arrays;

/**
 * Assigns consecutive numbers to distinct 64-bit keys, in order of first occurrence. The keys must be hashes, because
 * their low bits select the slot. Reusable, and not thread-safe while keys are added.
 */
public final class DistinctKeys {
    /** Open addressing. A slot holds {@code base + 1 + number}, so raising {@code base} clears all slots. */
    private int[] slots = new int[4 * 512];

    private int base;

    private long[] keys = new long[512];
    /** The number of slots in use minus 1. It is sized for the current article, not for the largest so far. */
    private int mask;

    /** The number of keys that fit in the slots in use. */
    private int room;

    private int size;

    /** Removes all keys. {@code likely} estimates the next number of keys; the table grows if there are more. */
    public void clear(int likely) {
        base += size;
        size = 0;
        if (base > Integer.MAX_VALUE / 2) {
            Arrays.fill(slots, 0);
            base = 0;
        }
        room = Math.min(Math.max(1, likely), keys.length);
        mask = Integer.highestOneBit(room) * 4 - 1;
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
        int slot = (int) key & mask;
        while (true) {
            int number = slots[slot] - base - 1;
            if (number < 0) {
                if (size == room) {
                    grow();
                    slot = free(key);
                }
                keys[size] = key;
                slots[slot] = base + size + 1;
                return size++;
            }
            if (keys[number] == key) {
                return number;
            }
            slot = (slot + 1) & mask;
        }
    }

    /** Returns the number of a key, or -1 if it is absent. */
    public int find(long key) {
        int slot = (int) key & mask;
        int number = slots[slot] - base - 1;
        while (number >= 0 && keys[number] != key) {
            slot = (slot + 1) & mask;
            number = slots[slot] - base - 1;
        }
        return Math.max(number, -1);
    }

    private void grow() {
        if (room == keys.length) {
            keys = Arrays.copyOf(keys, 2 * keys.length);
            slots = new int[Integer.highestOneBit(keys.length) * 4];
        } else {
            Arrays.fill(slots, 0);
        }
        base = 0;
        room = keys.length;
        mask = slots.length - 1;
        for (int number = 0; number < size; number++) {
            slots[free(keys[number])] = number + 1;
        }
    }

    /** Returns the empty slot for a new key. */
    private int free(long key) {
        int slot = (int) key & mask;
        while (slots[slot] != 0) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }
}
