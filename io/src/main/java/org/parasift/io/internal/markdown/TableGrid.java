package org.parasift.io.internal.markdown;

import java.util.Arrays;

/** Assigns the cells of an HTML table to rows and columns, as a browser does. */
final class TableGrid {
    /** The column of all cells that lie beyond it. A table that has text there is written as paragraphs. */
    static final int OVERFLOW = 4096;

    /** The HTML standard's limit for {@code colspan}. */
    private static final int MAX_SPAN = 1000;

    /** For each column, the first row that no earlier cell covers. */
    private int[] freeFrom = new int[0];

    private int row;
    private int column;
    private boolean head;

    /** Starts a {@code thead}, {@code tbody} or {@code tfoot}, into which no cell spans. */
    void startSection(boolean isHead) {
        head = isHead;
        Arrays.fill(freeFrom, 0);
    }

    void startRow() {
        row++;
        column = 0;
    }

    /** Places the next cell. One that spans 0 rows reaches the end of its section. */
    Container.Cell add(int columns, int rows, boolean header) {
        while (column < freeFrom.length && freeFrom[column] > row) {
            column++;
        }
        int start = column;
        column = Math.min(OVERFLOW, start + Math.clamp(columns, 1, MAX_SPAN));
        if (rows == 0 || rows > 1) {
            freeFrom = column > freeFrom.length ? Arrays.copyOf(freeFrom, column) : freeFrom;
            Arrays.fill(freeFrom, start, column, rows == 0 ? Integer.MAX_VALUE : row + rows);
        }
        return new Container.Cell(row, start, header || head);
    }
}
