package org.parasift.train.internal.fit;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Holds the training data of {@link TreeFitter}: weighted rows of dense features with binary labels.
 * Not thread-safe.
 */
public final class ColumnTable {
    private final List<String> columns;
    private final List<Row> rows = new ArrayList<>();

    /** A row with its label, 0 or 1. */
    @SuppressWarnings("ArrayRecordComponent") // package-private and never compared
    record Row(float[] values, int label, float weight) {}

    /** Creates an empty table with the given column names. */
    public ColumnTable(List<String> columns) {
        this.columns = List.copyOf(columns);
    }

    /** Adds a copy of a row, with label 1 if {@code second} is true. A row of weight 0 is skipped. */
    public void add(float[] row, boolean second, float weight) {
        if (!(weight >= 0)) {
            throw new IllegalArgumentException("weight " + weight);
        }
        if (weight > 0) {
            float[] values = new float[columns.size()];
            System.arraycopy(row, 0, values, 0, values.length);
            rows.add(new Row(values, second ? 1 : 0, weight));
        }
    }

    /** Adds all rows of another table with the same columns. */
    public void addAll(ColumnTable other) {
        rows.addAll(other.rows);
    }

    public int size() {
        return rows.size();
    }

    List<String> columns() {
        return columns;
    }

    /** Lists the columns that a tree can split on, and always the first, since XGBoost requires one. */
    int[] varyingColumns() {
        return IntStream.range(0, columns.size())
                .filter(c -> c == 0
                        || rows.stream().anyMatch(row -> Float.compare(row.values[c], rows.getFirst().values[c]) != 0))
                .toArray();
    }

    List<Row> rows() {
        return rows;
    }
}
