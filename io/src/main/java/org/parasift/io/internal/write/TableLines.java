package org.parasift.io.internal.write;

/**
 * Formats the rows of a CSV or TSV table. Immutable.
 *
 * @param separator a comma or a tab
 * @param csvSafe whether to escape values that a spreadsheet would evaluate
 */
public record TableLines(char separator, boolean csvSafe) {
    /** Appends a row and its line feed, quoting the values that require it. */
    public void append(StringBuilder table, Object... values) {
        for (int i = 0; i < values.length; i++) {
            String value = values[i].toString();
            table.append(CleanedTable.quote(csvSafe ? Csv.safe(value) : value, separator))
                    .append(i + 1 < values.length ? separator : '\n');
        }
    }
}
