package org.parasift.classify.internal.text.duplicate;

import java.util.Arrays;
import java.util.function.IntPredicate;
import org.parasift.features.internal.hash.FeatureKeys;

/**
 * Maps the values of one band to the positions of the first signatures that have them. Not thread-safe.
 *
 * <p>This is a hash table with linear probing. An entry has the value's hash in its upper half and the position in its
 * lower half, so that neither probing nor growing reads a signature.
 */
final class BandTable {
    /**
     * Bounds the work per text when many share a band, as those from one template do. The later ones are still found by
     * the bands in which they differ from the template.
     */
    private static final int MAX_PER_VALUE = 4;

    // The tables are half of the index's memory, so they are kept fairly full.
    private static final double MAX_LOAD = 0.8;
    private static final double GROWTH = 1.3;

    private static final long FREE = -1;

    private long[] slots = freeSlots(16);
    private int size;

    /** Returns the lowest position below a limit that has the value and passes a test, or else the limit. */
    int lowest(long value, int limit, IntPredicate test) {
        int hash = hash(value);
        int lowest = limit;
        for (int slot = home(hash); slots[slot] != FREE; slot = next(slot)) {
            int position = (int) slots[slot];
            if (hashIn(slots[slot]) == hash && position < lowest && test.test(position)) {
                lowest = position;
            }
        }
        return lowest;
    }

    /** Adds a position, unless the value has enough of them. */
    void add(long value, int position) {
        insert(((long) hash(value) << Integer.SIZE) | position);
        if (size > MAX_LOAD * slots.length) {
            grow();
        }
    }

    private void insert(long entry) {
        int hash = hashIn(entry);
        int slot = home(hash);
        int sharing = 0;
        for (; slots[slot] != FREE; slot = next(slot)) {
            sharing += hashIn(slots[slot]) == hash ? 1 : 0;
        }
        if (sharing < MAX_PER_VALUE) {
            slots[slot] = entry;
            size++;
        }
    }

    private void grow() {
        long[] old = slots;
        slots = freeSlots((int) (GROWTH * old.length));
        size = 0;
        for (long entry : old) {
            if (entry != FREE) {
                insert(entry);
            }
        }
    }

    private static int hash(long value) {
        return (int) FeatureKeys.mix(0, value);
    }

    private static int hashIn(long entry) {
        return (int) (entry >>> Integer.SIZE);
    }

    /** Scales a hash to the table. This keeps the order of the hashes, so growing writes memory sequentially. */
    private int home(int hash) {
        return (int) ((Integer.toUnsignedLong(hash) * slots.length) >>> Integer.SIZE);
    }

    private int next(int slot) {
        return slot + 1 == slots.length ? 0 : slot + 1;
    }

    private static long[] freeSlots(int count) {
        long[] slots = new long[count];
        Arrays.fill(slots, FREE);
        return slots;
    }
}
