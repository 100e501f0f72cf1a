package org.parasift.features.internal.hash;

/**
 * Maps 64-bit keys to row numbers by open addressing in one array. Immutable and thread-safe.
 *
 * <p>A slot is a long with the key's low bits above the row plus 1, or 0 if it is empty. The key's high bits select the
 * first slot to probe. Position and contents therefore identify a key, except for the few bits lost to probing. The
 * probability of a false match for an absent key is below 1e-9 with 64-bit keys, and about 1e-7 with 40 bits. If a key of
 * the index itself has such a match, it gets the row of the other, so that chance cannot make a large model fail.
 */
public final class KeyIndex {
    private final long[] slots;
    private final int shift;
    private final int rowBits;
    private final long rowMask;
    /** The bits of a slot that hold the key. */
    private final long keyMask;

    /** Creates an index of distinct 64-bit keys. */
    public KeyIndex(long[] keys) {
        this(keys, Long.SIZE, new int[0]);
    }

    /**
     * Creates an index in which the row of {@code keys[i]} is {@code i}.
     *
     * @param bits the number of significant high bits; the others must be zero in {@code keys}
     * @param notes one number of at most {@code 64 - bits} bits per key; if empty, all notes are 0
     * @throws IllegalArgumentException if a key is repeated
     */
    public KeyIndex(long[] keys, int bits, int[] notes) {
        int capacity = Math.max(4, Integer.highestOneBit(Math.max(1, keys.length)) * 4);
        if (capacity < 0 || keys.length > 1 << 28) {
            throw new IllegalArgumentException(keys.length + " keys, at most " + (1 << 28) + " are possible");
        }
        slots = new long[capacity];
        shift = 64 - Integer.numberOfTrailingZeros(capacity);
        rowBits = 32 - Integer.numberOfLeadingZeros(Math.max(1, keys.length));
        rowMask = (1L << rowBits) - 1;
        keyMask = high(bits) << rowBits;
        for (int row = 0; row < keys.length; row++) {
            long entry = (keys[row] << rowBits) | (row + 1);
            if (notes.length > 0) {
                if (notes[row] < 0 || (long) notes[row] >>> (Long.SIZE - bits) != 0) {
                    throw new IllegalArgumentException("note " + notes[row] + " beside keys of " + bits + " bits");
                }
                entry |= (long) notes[row] << rowBits;
            }
            int slot = (int) (keys[row] >>> shift);
            while (collision(slots[slot], keys[row]) != 0) {
                slot = (slot + 1) & (capacity - 1);
            }
            if (slots[slot] == 0) {
                slots[slot] = entry;
            } else if (keys[foundRow(slots[slot]) - 1] == keys[row]) {
                throw new IllegalArgumentException("the keys of rows " + (foundRow(slots[slot]) - 1) + " and " + row
                        + " cannot be told apart: " + Long.toHexString(keys[row]));
            }
        }
    }

    /** Returns a mask of the high bits of a key. */
    public static long high(int bits) {
        return -1L << (Long.SIZE - bits);
    }

    /** Returns the row of a key, or -1. */
    public int row(long key) {
        return foundRow(probe(key, (int) (key >>> shift))) - 1;
    }

    /** Returns the note of a key, or 0 if it is absent. */
    public int note(long key) {
        return foundNote(probe(key, (int) (key >>> shift)) & ~keyMask);
    }

    /**
     * Looks up a range of keys and writes one entry per key for {@link #foundRow} and {@link #foundNote}. It reads the
     * first slot of every key before comparing any, so that the cache misses overlap.
     */
    public void find(long[] keys, int from, int to, long[] into) {
        for (int i = from; i < to; i++) {
            into[i] = slots[(int) (keys[i] >>> shift)];
        }
        for (int start = from; start < to; start += Long.SIZE) {
            compare(keys, start, Math.min(Long.SIZE, to - start), into);
        }
    }

    /** Completes up to 64 lookups. A third of the slots hold another key, which a branch would mispredict. */
    private void compare(long[] keys, int start, int count, long[] found) {
        long collisions = 0;
        for (int i = 0; i < count; i++) {
            long entry = found[start + i];
            collisions |= collision(entry, keys[start + i]) << i;
            found[start + i] = entry & ~keyMask;
        }
        for (; collisions != 0; collisions &= collisions - 1) {
            int i = start + Long.numberOfTrailingZeros(collisions);
            found[i] = probe(keys[i], (int) (keys[i] >>> shift) + 1) & ~keyMask;
        }
    }

    /** Returns an entry's row plus 1, or 0 if the key was absent. */
    public int foundRow(long found) {
        return (int) (found & rowMask);
    }

    /** Returns an entry's note, or 0 if the key was absent. */
    public int foundNote(long found) {
        return (int) (found >>> rowBits);
    }

    /** Searches from a slot on and returns the contents of a key's slot, or 0. */
    private long probe(long key, int from) {
        int slot = from;
        long entry;
        do {
            entry = slots[slot++ & (slots.length - 1)];
        } while (collision(entry, key) != 0);
        return entry;
    }

    /** Returns 1 if a slot holds another key, and 0 if it is empty or holds this one. */
    private long collision(long entry, long key) {
        long difference = (entry ^ (key << rowBits)) & keyMask;
        return ((difference | -difference) & (entry | -entry)) >>> 63;
    }
}
