package org.parasift.io.internal.columns;

import java.util.List;
import java.util.Optional;

/** Finds the header of a table whose column names are unknown, by comparing a row with the values below it. */
final class HeaderRow {
    private static final int MAX_NAME_WORDS = 3;
    private static final int MAX_DESCRIPTION_WORDS = 12;
    private static final int MIN_ROWS_PER_ANSWER = 3;
    private static final int MIN_ROWS_PER_RARE_VALUE = 25;

    private HeaderRow() {}

    /** Returns the header among the first rows of a table, or empty if all are data. */
    static Optional<List<String>> in(List<List<String>> rows) {
        long[] widths = rows.stream().mapToLong(HeaderRow::filled).sorted().toArray();
        for (int i = 0; i < rows.size(); i++) {
            List<String> row = rows.get(i);
            boolean isTitle = 2 * filled(row) <= widths[widths.length / 2];
            if (!isTitle) {
                return isHeader(row, rows.subList(i + 1, rows.size())) ? Optional.of(row) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    private static long filled(List<String> row) {
        return row.stream().filter(cell -> !cell.isBlank()).count();
    }

    private static boolean isHeader(List<String> first, List<List<String>> below) {
        // R names its rows, but not the column with their names.
        int shift = below.stream().allMatch(row -> row.size() == first.size() + 1) ? 1 : 0;
        List<List<String>> data =
                below.stream().filter(row -> !row.equals(first)).toList();
        int votes = 0;
        for (int i = 0; i < first.size(); i++) {
            ColumnProfile column = new ColumnProfile("");
            for (List<String> row : data) {
                column.add(i + shift < row.size() ? row.get(i + shift) : "");
            }
            votes += vote(first.get(i).strip(), column);
        }
        return votes > 0;
    }

    /** Returns a positive number if a cell looks like the name of a column, and a negative one if like its values. */
    private static int vote(String cell, ColumnProfile column) {
        if (cell.isEmpty()) {
            return 0;
        }
        if (column.contains(cell) || ValueKind.of(cell) != ValueKind.WORDS) {
            return -2;
        }
        if (column.kind() != ValueKind.WORDS || ColumnCandidates.isTypicalName(cell)) {
            return 2;
        }
        long words = ColumnProfile.words(cell);
        if (column.isCategorical()) {
            int unlikeValues = words > 2 * column.meanWords() ? 2 : 0;
            return isClosed(column) ? 2 + unlikeValues : 1;
        }
        if (words > MAX_NAME_WORDS) {
            if (cell.endsWith("?") || cell.endsWith(":")) {
                return 0; // a survey names its columns by its questions
            }
            return cell.endsWith(".") || cell.endsWith("!") || words > MAX_DESCRIPTION_WORDS ? -2 : -1;
        }
        return 2 * words <= column.meanWords() ? 1 : 0;
    }

    /** Returns whether values recur so often that a row is unlikely to have one of its own. */
    private static boolean isClosed(ColumnProfile column) {
        long rare =
                column.values().stream().filter(value -> value.getValue() == 1).count();
        return column.rowsPerValue() >= MIN_ROWS_PER_ANSWER && MIN_ROWS_PER_RARE_VALUE * rare <= column.filled();
    }
}
