package org.parasift.features.internal.hash;

import java.util.Arrays;

/**
 * Maps 64-bit keys to row numbers. Immutable and thread-safe. The probability of a false match for an absent key is
 * below 1e-9.
 */
public final class KeyTable {
    private final KeyIndex index;

    private KeyTable(KeyIndex index) {
        this.index = index;
    }

    /**
     * {@return a table in which the row of {@code keys[i]} is {@code i}}
     *
     * @param keys distinct keys
     * @throws IllegalArgumentException if a key is repeated
     */
    public static KeyTable of(long[] keys) {
        return of(keys, Long.SIZE);
    }

    /**
     * {@return a table that compares only the high bits of keys}
     *
     * @param keys distinct keys whose other bits are zero
     * @param bits the number of significant high bits
     */
    public static KeyTable of(long[] keys, int bits) {
        return of(keys, bits, new int[0]);
    }

    /**
     * {@return a table that stores a small number, its note, with each key}
     *
     * @param keys distinct keys whose other bits are zero
     * @param bits the number of significant high bits
     * @param notes one non-negative number of at most {@code 64 - bits} bits per key; if empty, all notes are 0
     */
    public static KeyTable of(long[] keys, int bits, int[] notes) {
        return new KeyTable(new KeyIndex(keys, bits, notes));
    }

    /**
     * {@return the indices of keys, stably sorted in ascending unsigned key order}
     *
     * @param keys any keys
     */
    public static int[] order(long[] keys) {
        long[] sorted = new long[keys.length];
        boolean ascending = true;
        for (int i = 0; i < keys.length; i++) {
            sorted[i] = keys[i] ^ Long.MIN_VALUE;
            ascending &= i == 0 || sorted[i - 1] <= sorted[i];
        }
        int[] order = new int[keys.length];
        if (ascending) {
            Arrays.setAll(order, i -> i);
            return order;
        }
        // Sort primitives and search for each key, because a comparator would box every row.
        Arrays.sort(sorted);
        boolean[] taken = new boolean[keys.length];
        for (int row = 0; row < keys.length; row++) {
            int place = Arrays.binarySearch(sorted, keys[row] ^ Long.MIN_VALUE);
            while (place > 0 && sorted[place - 1] == sorted[place]) {
                place--;
            }
            while (taken[place]) {
                place++;
            }
            taken[place] = true;
            order[place] = row;
        }
        return order;
    }

    /**
     * {@return a mask of the high bits of a key}
     *
     * @param bits the number of bits
     */
    public static long high(int bits) {
        return KeyIndex.high(bits);
    }

    /**
     * {@return the row of a key, or -1}
     *
     * @param key the key
     */
    public int row(long key) {
        return index.row(key);
    }

    /**
     * Looks up several keys, which is faster than one at a time.
     *
     * @param keys the keys
     * @param rows receives the row of each key, or -1; it must be another array, and not shorter than {@code keys}
     */
    public void rows(long[] keys, long[] rows) {
        index.find(keys, 0, keys.length, rows);
        for (int i = 0; i < keys.length; i++) {
            rows[i] = index.foundRow(rows[i]) - 1L;
        }
    }

    public KeyIndex index() {
        return index;
    }
}
