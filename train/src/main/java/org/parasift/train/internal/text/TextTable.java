package org.parasift.train.internal.text;

import java.util.List;

/** Aligns the columns of a plain text table. */
public final class TextTable {
    private TextTable() {}

    /** Appends a table whose first column is left-aligned and whose others are right-aligned. */
    public static void append(StringBuilder text, List<List<String>> rows) {
        int[] width = new int[rows.getFirst().size()];
        for (List<String> row : rows) {
            for (int c = 0; c < width.length; c++) {
                width[c] = Math.max(width[c], row.get(c).length());
            }
        }
        for (List<String> row : rows) {
            for (int c = 0; c < width.length; c++) {
                String pad = " ".repeat(width[c] - row.get(c).length());
                text.append(c == 0 ? row.get(c) + pad : "  " + pad + row.get(c));
            }
            text.append('\n');
        }
    }
}
