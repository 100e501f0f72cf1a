package org.parasift.features.internal.sparse;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.hash.KeyIndex;
import org.parasift.features.internal.hash.KeyTable;

/**
 * A sparse vector of feature keys and values, in order of first occurrence. Reusable and not thread-safe. Its buffers
 * grow as needed and never shrink, so a reused vector stops allocating.
 */
public final class FeatureBuffer {
    private int size;
    private long[] keys;
    private float[] values;

    /**
     * A hash set of the keys. A slot holds {@code base + 1 + index}, so raising {@code base} clears it. It uses the
     * vector's key array, because a separate copy costs a fifth of the counting time.
     */
    private int[] slots;

    private int base;
    /** The index in which the first {@link #foundSize} features have been looked up, or null. */
    private @Nullable KeyIndex found;

    private int foundSize;

    /** The lookup result for each feature. */
    private long[] entries = new long[0];

    private float[] columns = new float[0];
    private final KnownFeatures known = new KnownFeatures();
    private final LastLookup dense = new LastLookup();

    /** Creates an empty vector. */
    public FeatureBuffer() {
        this(512);
    }

    /** The capacity must be a power of two. */
    private FeatureBuffer(int capacity) {
        keys = new long[capacity];
        values = new float[capacity];
        slots = new int[2 * capacity];
    }

    /** Returns a copy without the features whose value is 0, in buffers that are no larger than it needs. */
    public FeatureBuffer withoutZeros() {
        FeatureBuffer copy = new FeatureBuffer(2 * Integer.highestOneBit(size | 1));
        for (int i = 0; i < size; i++) {
            if (values[i] != 0) {
                copy.add(keys[i], values[i]);
            }
        }
        return copy;
    }

    /** {@return the number of distinct features} */
    public int size() {
        return size;
    }

    /**
     * {@return the key of a feature}
     *
     * @param i the feature's index
     */
    public long key(int i) {
        return keys[i];
    }

    /**
     * {@return the value of a feature}
     *
     * @param i the feature's index
     */
    public float value(int i) {
        return values[i];
    }

    /**
     * Looks up all features in one batch, which is faster than one at a time. {@link #row} and {@link #note} are valid
     * until the vector changes.
     *
     * @param table the table to search
     */
    public void find(KeyTable table) {
        KeyIndex index = table.index();
        if (entries.length < size) {
            entries = Arrays.copyOf(entries, keys.length);
        }
        index.find(keys, found == index ? foundSize : 0, size, entries);
        found = index;
        foundSize = size;
    }

    /** Returns the features that the last {@link #find} found. The next call overwrites them. */
    public KnownFeatures known() {
        known.select(Objects.requireNonNull(found), entries, values, size);
        return known;
    }

    /**
     * {@return a feature's row plus 1 from the last {@link #find}, or 0 if it was not found}
     *
     * @param i the feature's index
     */
    public int row(int i) {
        return Objects.requireNonNull(found).foundRow(entries[i]);
    }

    /**
     * {@return a feature's note from the last {@link #find}, or 0 if it has none}
     *
     * @param i the feature's index
     */
    public int note(int i) {
        return Objects.requireNonNull(found).foundNote(entries[i]);
    }

    /** Removes all features and keeps the buffers. */
    public void clear() {
        found = null;
        foundSize = 0;
        base += size;
        size = 0;
        if (base > Integer.MAX_VALUE / 2) {
            Arrays.fill(slots, 0);
            base = 0;
        }
    }

    /** Clears the vector and reserves space for {@code maxSize} calls of {@link #addFound}. */
    public void clear(KeyIndex index, int maxSize) {
        clear();
        if (keys.length <= maxSize) {
            int capacity = 2 * Integer.highestOneBit(maxSize);
            keys = new long[capacity];
            values = new float[capacity];
            slots = new int[2 * capacity];
            base = 0;
        }
        if (entries.length < keys.length) {
            entries = new long[keys.length];
        }
        found = index;
    }

    /** Appends a new feature with its lookup result and returns its index. */
    public int addFound(long key, long entry, float value) {
        keys[size] = key;
        entries[size] = entry;
        values[size] = value;
        foundSize = size + 1;
        return size++;
    }

    void increment(int i) {
        values[i]++;
    }

    public void add(long key, float value) {
        int mask = slots.length - 1;
        int slot = (int) key & mask;
        while (true) {
            int index = slots[slot] - base - 1;
            if (index < 0) {
                slots[slot] = base + 1 + size;
                append(key, value);
                return;
            }
            if (keys[index] == key) {
                values[index] += value;
                return;
            }
            slot = (slot + 1) & mask;
        }
    }

    /**
     * Appends the dense features whose values are not 0. The vector must not have them, and they must not be added again,
     * because they skip the hash set. Their lookup is repeated only for another array of keys or another table.
     *
     * @param denseKeys their keys, which must never change
     * @param from the index in {@code denseValues} of the first key's value
     */
    public void appendDense(long[] denseKeys, float[] denseValues, int from) {
        while (size + denseKeys.length >= keys.length) {
            grow();
        }
        if (entries.length < keys.length) {
            entries = Arrays.copyOf(entries, keys.length);
        }
        KeyIndex index = foundSize == size ? found : null;
        long[] denseEntries = dense.entries(denseKeys, index);
        int end = size;
        for (int i = 0; i < denseKeys.length; i++) {
            float value = denseValues[from + i];
            keys[end] = denseKeys[i];
            values[end] = value;
            entries[end] = denseEntries[i];
            end += value != 0 ? 1 : 0;
        }
        size = end;
        foundSize = index == null ? foundSize : end;
    }

    /** Converts the counts to weights in place. */
    public void weigh(Weighting weighting, @Nullable IdfTable idf) {
        double squares = 0;
        if (idf != null) {
            find(idf.table());
        }
        for (int i = 0; i < size; i++) {
            float value = weighting.of(values[i]);
            if (idf != null) {
                value *= idf.weight(row(i) - 1);
            }
            values[i] = value;
            squares += (double) value * value;
        }
        if (weighting.l2() && squares > 0) {
            double scale = 1 / Math.sqrt(squares);
            for (int i = 0; i < size; i++) {
                values[i] = (float) (values[i] * scale);
            }
        }
    }

    /** Returns a reusable buffer for dense features. */
    public float[] columns(int count) {
        if (columns.length < count) {
            columns = new float[count];
        }
        return columns;
    }

    private void append(long key, float value) {
        keys[size] = key;
        values[size] = value;
        size++;
        if (size == keys.length) {
            grow();
        }
    }

    private void grow() {
        keys = Arrays.copyOf(keys, 2 * keys.length);
        values = Arrays.copyOf(values, keys.length);
        slots = new int[2 * keys.length];
        base = 0;
        int mask = slots.length - 1;
        for (int i = 0; i < size; i++) {
            int slot = (int) keys[i] & mask;
            while (slots[slot] != 0) {
                slot = (slot + 1) & mask;
            }
            slots[slot] = i + 1;
        }
    }
}
