package org.parasift.train.internal.fit;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.train.internal.solver.FeatureMatrix;

/** Collects the rows of a {@link FeatureMatrix} in any order, and replaces their keys with column numbers. Thread-safe. */
final class MatrixBuilder {

    private final KeyNumbers numbers = new KeyNumbers();
    private final int[][] columns;
    private final float[][] values;
    private final Observer observer;

    /** The distinct keys of a row, and their values. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Row(long[] keys, float[] values) {}

    /** Receives the number of each feature of a row, one row at a time. */
    @FunctionalInterface
    interface Observer {
        void add(int row, int feature);
    }

    MatrixBuilder(int rows, Observer observer) {
        this.columns = new int[rows][];
        this.values = new float[rows][];
        this.observer = observer;
    }

    /** Sets consecutive rows. */
    synchronized void put(int first, List<Row> rows) {
        for (int r = 0; r < rows.size(); r++) {
            columns[first + r] = numbered(first + r, rows.get(r).keys);
            values[first + r] = rows.get(r).values;
        }
    }

    private int[] numbered(int row, long[] keys) {
        int[] own = new int[keys.length];
        for (int i = 0; i < own.length; i++) {
            own[i] = numbers.number(keys[i]);
            observer.add(row, own[i]);
        }
        return own;
    }

    /** Returns the key of each feature, by its number. */
    synchronized long[] keys() {
        return numbers.keys();
    }

    /**
     * Joins the rows once all are set, with some of their features, which become columns in the order of their keys.
     *
     * @param isKept tests the number of a feature, from several threads
     */
    FeatureMatrix build(List<String> labels, int[] label, int[] group, IntPredicate isKept) {
        long[] all = keys();
        int[] kept = IntStream.range(0, all.length).parallel().filter(isKept).toArray();
        int[] order = KeyTable.order(Arrays.stream(kept).mapToLong(f -> all[f]).toArray());
        long[] keys = new long[kept.length];
        int[] place = new int[all.length];
        Arrays.fill(place, -1);
        for (int c = 0; c < kept.length; c++) {
            keys[c] = all[kept[order[c]]];
            place[kept[order[c]]] = c;
        }
        int[] start = new int[columns.length + 1];
        IntStream.range(0, columns.length).parallel().forEach(r -> start[r + 1] = renumber(r, place));
        Arrays.parallelPrefix(start, Math::addExact);
        int[] column = new int[start[columns.length]];
        float[] value = new float[column.length];
        for (int r = 0; r < columns.length; r++) {
            System.arraycopy(columns[r], 0, column, start[r], start[r + 1] - start[r]);
            System.arraycopy(values[r], 0, value, start[r], start[r + 1] - start[r]);
        }
        return new FeatureMatrix(labels, label, group, start, column, value, keys, null);
    }

    /** Moves the kept entries of a row to its front, with their columns, and returns their number. */
    private int renumber(int row, int[] place) {
        int[] own = columns[row];
        int size = 0;
        for (int i = 0; i < own.length; i++) {
            if (place[own[i]] >= 0) {
                values[row][size] = values[row][i];
                own[size++] = place[own[i]];
            }
        }
        return size;
    }
}
