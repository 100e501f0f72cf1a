package org.parasift.classify.internal.parts.unrelated;

/** The distinct rows of a table in a sequence, in order of first occurrence. Reusable; owned by one thread. */
final class DistinctRows {
    /** One bit per row of the table. All are clear between two calls. */
    private final long[] seen;

    private final int[] rows;
    private final int[] places;
    private int size;

    /** Creates an empty set that takes at most {@code maxSize} of the rows below {@code tableRows}. */
    DistinctRows(int tableRows, int maxSize) {
        this.seen = new long[tableRows / Long.SIZE + 1];
        this.rows = new int[maxSize];
        this.places = new int[maxSize];
    }

    /** Replaces the rows by those among the first {@code count} of a sequence. */
    void read(int[] sequence, int count) {
        int found = 0;
        for (int place = 0; place < count && found < rows.length; place++) {
            int row = sequence[place];
            long bits = seen[row >>> 6];
            seen[row >>> 6] = bits | 1L << row;
            // The next row overwrites a repeat. A branch would be mispredicted.
            rows[found] = row;
            places[found] = place;
            found += (int) (~bits >>> row) & 1;
        }
        for (int i = 0; i < found; i++) {
            seen[rows[i] >>> 6] = 0;
        }
        size = found;
    }

    int size() {
        return size;
    }

    int row(int index) {
        return rows[index];
    }

    /** Returns the index in the sequence at which a row first occurs. */
    int place(int index) {
        return places[index];
    }
}
