package org.parasift.train.internal.fit;

import java.util.Arrays;

/** Assigns consecutive numbers from 0 to feature keys, in order of first occurrence. Not thread-safe. */
public final class KeyNumbers {
    private long[] keys = new long[1 << 11];

    /** An open-addressing table, at most half full. A slot holds a key's number plus one, or 0 if it is empty. */
    private int[] slots = new int[1 << 12];

    private int size;

    /** {@return the number of distinct keys} */
    public int size() {
        return size;
    }

    /** Returns the number of a feature key, assigning the next one if the key is new. */
    public int number(long key) {
        int slot = slot(key);
        if (slots[slot] == 0) {
            if (size == keys.length) {
                grow();
                slot = slot(key);
            }
            keys[size++] = key;
            slots[slot] = size;
        }
        return slots[slot] - 1;
    }

    private int slot(long key) {
        int mask = slots.length - 1;
        int slot = (int) key & mask;
        while (slots[slot] != 0 && keys[slots[slot] - 1] != key) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void grow() {
        keys = Arrays.copyOf(keys, 2 * size);
        slots = new int[2 * keys.length];
        for (int i = 0; i < size; i++) {
            slots[slot(keys[i])] = i + 1;
        }
    }

    /** {@return the key of each number} */
    long[] keys() {
        return Arrays.copyOf(keys, size);
    }

    /** {@return all keys in ascending unsigned order} */
    public long[] sorted() {
        long[] sorted = new long[size];
        Arrays.setAll(sorted, i -> keys[i] ^ Long.MIN_VALUE);
        Arrays.parallelSort(sorted);
        Arrays.setAll(sorted, i -> sorted[i] ^ Long.MIN_VALUE);
        return sorted;
    }
}
