package org.parasift.train.fit;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Holds the training data of {@link TreeFitter}: weighted rows of dense features with binary labels. Hidden columns are
 * set to 0 so that no tree splits on them. Not thread-safe.
 */
public final class ColumnTable {
    private final List<String> columns;
    private final int[] hidden;
    private final List<Row> rows = new ArrayList<>();

    /** A row with its label, 0 or 1. */
    @SuppressWarnings("ArrayRecordComponent") // package-private and never compared
    record Row(float[] values, int label, float weight) {}

    /** Creates an empty table with the given column names. */
    public ColumnTable(List<String> columns) {
        this(columns, Pattern.compile("(?!)"));
    }

    /** Creates an empty table that hides the columns whose whole name matches {@code hiddenNames}. */
    public ColumnTable(List<String> columns, Pattern hiddenNames) {
        this.columns = List.copyOf(columns);
        this.hidden = IntStream.range(0, columns.size())
                .filter(column -> hiddenNames.matcher(columns.get(column)).matches())
                .toArray();
    }

    /** Adds a copy of a row, with label 1 if {@code second} is true. A row of weight 0 is skipped. */
    public void add(float[] row, boolean second, float weight) {
        if (!(weight >= 0)) {
            throw new IllegalArgumentException("weight " + weight);
        }
        if (weight > 0) {
            float[] values = new float[columns.size()];
            System.arraycopy(row, 0, values, 0, values.length);
            for (int column : hidden) {
                values[column] = 0;
            }
            rows.add(new Row(values, second ? 1 : 0, weight));
        }
    }

    /** Adds all rows of another table with the same columns. */
    public void addAll(ColumnTable other) {
        if (hidden.length == 0) {
            rows.addAll(other.rows);
        } else {
            other.rows.forEach(row -> add(row.values, row.label == 1, row.weight));
        }
    }

    /**
     * Returns a copy with some of the columns, and hides those whose whole name matches {@code hiddenNames}.
     *
     * @throws IllegalArgumentException if this table lacks one of them
     */
    public ColumnTable select(List<String> names, Pattern hiddenNames) {
        if (!columns.containsAll(names)) {
            throw new IllegalArgumentException("columns " + names + " (expected some of " + columns + ")");
        }
        int[] sources = names.stream().mapToInt(columns::indexOf).toArray();
        ColumnTable selected = new ColumnTable(names, hiddenNames);
        float[] values = new float[sources.length];
        for (Row row : rows) {
            for (int i = 0; i < sources.length; i++) {
                values[i] = row.values[sources[i]];
            }
            selected.add(values, row.label == 1, row.weight);
        }
        return selected;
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
                        || rows.stream().anyMatch(row -> Float.compare(row.values[c], rows.get(0).values[c]) != 0))
                .toArray();
    }

    List<Row> rows() {
        return rows;
    }
}
