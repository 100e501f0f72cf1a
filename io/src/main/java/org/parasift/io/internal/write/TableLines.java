package org.parasift.io.internal.write;

import org.parasift.io.internal.spreadsheet.FormulaEscape;

/**
 * Formats the rows of a CSV or TSV table. Immutable.
 *
 * @param separator a comma or a tab
 */
public record TableLines(char separator) {
    /** Appends a row and its line feed, quoting and {@linkplain FormulaEscape escaping} the values that require it. */
    public void append(StringBuilder table, Object... values) {
        for (int i = 0; i < values.length; i++) {
            String value = values[i].toString();
            table.append(CleanedTable.quote(FormulaEscape.escape(value), separator))
                    .append(i + 1 < values.length ? separator : '\n');
        }
    }
}
