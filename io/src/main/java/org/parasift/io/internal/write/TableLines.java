package org.parasift.io.internal.write;

import java.util.List;
import java.util.stream.Stream;
import org.parasift.io.internal.record.RowExcerpt;
import org.parasift.io.internal.spreadsheet.FormulaEscape;

/**
 * Formats the rows of a CSV or TSV table. Immutable.
 *
 * @param separator a comma or a tab
 */
public record TableLines(char separator) {
    /** Appends a row and its line feed, quoting and {@linkplain FormulaEscape escaping} the values that require it. */
    public void append(StringBuilder table, Object... values) {
        appendCells(
                table,
                Stream.of(values)
                        .map(value -> FormulaEscape.escape(value.toString()))
                        .toList());
    }

    /** Appends a row of cells that are already escaped, or that are copied from a table and stay as they are. */
    public void appendCells(StringBuilder table, List<String> cells) {
        for (int i = 0; i < cells.size(); i++) {
            table.append(RowExcerpt.quote(cells.get(i), separator)).append(i + 1 < cells.size() ? separator : '\n');
        }
    }
}
