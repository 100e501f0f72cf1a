package org.parasift.io.internal.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.parasift.io.internal.stream.ByteWindow;

/**
 * The first non-blank rows of a delimited table, split at one separator. Without a header, only they show the separator and the
 * number of columns.
 *
 * @param separator the byte between values, as ISO 8859-1; 0 if there is only one column
 */
record FirstRows(char separator, List<Row> rows) {
    /** No more rows are awaited once this many bytes have arrived. */
    private static final int ENOUGH = 1 << 20;

    /**
     * A row of the sample.
     *
     * @param cells the decoded values of the source
     */
    record Row(RowSample.Row source, List<String> cells) {
        boolean isQuoted(int column) {
            return source.values().isQuoted(column);
        }

        /** Returns the line terminator, which is a line feed unless it is CR LF. */
        String lineEnd() {
            return source.values().size() - source.values().length() == 2 ? "\r\n" : "\n";
        }
    }

    /**
     * Samples a table without consuming it, at the separator that gives the most regular rows.
     *
     * @param skipped the length of a first line that is not a row, or 0
     * @param largest the maximum size of a row in bytes
     */
    static FirstRows read(ByteWindow window, String separators, int skipped, long largest, BooleanSupplier stalled)
            throws IOException {
        while (true) {
            List<FirstRows> all = splits(window, separators, skipped);
            int fewest = all.stream().mapToInt(one -> one.rows.size()).min().orElse(0);
            if (window.ended()
                    || fewest == HeaderSearch.ROWS
                    || window.size() > Math.max(ENOUGH, largest)
                    || (fewest > 0 && (window.size() > ENOUGH || stalled.getAsBoolean()))) {
                return best(all, window, skipped);
            }
            window.fill();
        }
    }

    /** Samples the rows that have arrived. */
    static FirstRows of(ByteWindow window, String separators, int skipped) throws IOException {
        return best(splits(window, separators, skipped), window, skipped);
    }

    private static List<FirstRows> splits(ByteWindow window, String separators, int skipped) throws IOException {
        List<FirstRows> all = new ArrayList<>();
        for (int i = 0; i < separators.length(); i++) {
            all.add(split(window, separators.charAt(i), skipped));
        }
        return all;
    }

    private static FirstRows split(ByteWindow window, char separator, int skipped) throws IOException {
        RowSample sample = new RowSample(window, separator, skipped, false);
        List<Row> rows = new ArrayList<>();
        while (rows.size() < HeaderSearch.ROWS) {
            RowSample.Row row = sample.next();
            if (row == null) {
                break;
            }
            List<String> cells = row.values().texts();
            if (!cells.stream().allMatch(String::isBlank)) {
                rows.add(new Row(row, cells));
            }
        }
        return new FirstRows(separator, rows);
    }

    /** Of equally regular separators, a tab is the least likely to be part of a text. */
    private static FirstRows best(List<FirstRows> all, ByteWindow window, int skipped) throws IOException {
        Optional<FirstRows> table = all.stream()
                .filter(FirstRows::isTable)
                .max(Comparator.comparingDouble(FirstRows::regularity)
                        .thenComparing(one -> one.separator == '\t')
                        .thenComparingInt(FirstRows::width));
        return table.isPresent() ? table.get() : split(window, (char) 0, skipped);
    }

    /** A single column of prose has commas too, but a varying number of them, each before a space. */
    private boolean isTable() {
        return width() > 1 && (fraction(this::isRegular) > 0.8 || regularity() >= 1);
    }

    /**
     * Returns these rows, or a single column if a separator other than a tab may be part of its texts. Use it if only the first
     * column is required, which would otherwise lose the rest of each text.
     */
    FirstRows orOneColumn(ByteWindow window, int skipped) throws IOException {
        boolean certain = separator == '\t' || fraction(row -> isRegular(row) && !seemsCut(row)) > 0.8;
        return certain || separator == 0 ? this : split(window, (char) 0, skipped);
    }

    /** Returns a score from 0 to 2. A row gets one point for having all columns, and another if no value seems cut. */
    private double regularity() {
        return fraction(this::isRegular) + fraction(row -> isRegular(row) && !seemsCut(row));
    }

    private boolean isRegular(Row row) {
        return row.cells.size() == width();
    }

    private boolean seemsCut(Row row) {
        return IntStream.range(0, row.cells.size()).anyMatch(i -> {
            String cell = row.cells.get(i);
            boolean open = cell.chars().filter(c -> c == '"').count() % 2 == 1;
            return !row.isQuoted(i) && (open || cell.indexOf('\t') >= 0 || (separator != '\t' && cell.startsWith(" ")));
        });
    }

    private double fraction(Predicate<Row> test) {
        return (double) rows.stream().filter(test).count() / rows.size();
    }

    /** Returns the most common number of values among the rows that have a separator, or 1 if none has. */
    int width() {
        List<Integer> counts = rows.stream()
                .map(row -> row.cells.size())
                .filter(count -> count > 1)
                .toList();
        return counts.stream()
                .max(Comparator.comparingInt(count -> Collections.frequency(counts, count)))
                .orElse(1);
    }

    /** Returns whether a column is quoted throughout, even where a value has only one line. */
    boolean isQuoted(int column) {
        List<Row> complete = rows.stream()
                .filter(row -> column >= 0 && column < row.cells.size())
                .toList();
        return complete.stream().allMatch(row -> row.isQuoted(column))
                && complete.stream()
                        .anyMatch(row -> row.cells.get(column).lines().count() < 2);
    }

    List<List<String>> cells() {
        return rows.stream().map(Row::cells).toList();
    }
}
