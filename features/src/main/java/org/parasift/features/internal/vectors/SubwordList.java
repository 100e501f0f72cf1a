package org.parasift.features.internal.vectors;

import java.util.Arrays;

/** The occurrences of {@link Subwords} in a range of tokens, in order. Reusable; owned by one thread. */
public final class SubwordList implements SubwordSink {
    private int[] rows = new int[256];
    private int[] starts = new int[rows.length];
    private int[] ends = new int[rows.length];
    private int size;

    /** Creates an empty list. */
    public SubwordList() {}

    /** Removes all occurrences. */
    public void clear() {
        size = 0;
    }

    @Override
    public void accept(int row, int start, int end) {
        int index = size++;
        if (index == rows.length) {
            grow();
        }
        rows[index] = row;
        starts[index] = start;
        ends[index] = end;
    }

    private void grow() {
        rows = Arrays.copyOf(rows, 2 * rows.length);
        starts = Arrays.copyOf(starts, rows.length);
        ends = Arrays.copyOf(ends, rows.length);
    }

    public int size() {
        return size;
    }

    /** Returns the row of each occurrence, in an array that may be longer and must not be modified. */
    public int[] rows() {
        return rows;
    }

    /** Returns the offset of the word that contains an occurrence. */
    public int start(int index) {
        return starts[index];
    }

    /** Returns the end of that word, exclusive. */
    public int end(int index) {
        return ends[index];
    }
}
