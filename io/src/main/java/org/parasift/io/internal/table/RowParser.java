package org.parasift.io.internal.table;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.record.DelimitedRow;
import org.parasift.io.internal.record.DelimitedRow.Cell;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.MalformedDataException;

/** Parses the rows of a delimited table from a {@link ByteWindow}. It waits for no input beyond the row that it needs. */
interface RowParser {
    /** The maximum number of columns. A row with more values has one further cell, which holds all the rest. */
    int MAX_COLUMNS = 100_000;

    /**
     * Consumes the next row, which may be {@linkplain DelimitedRow#isOversized oversized}, or returns null at the end.
     *
     * @param line the line on which the row begins, for messages
     * @throws MalformedDataException if its quotes are broken, which ends the table
     */
    @Nullable
    DelimitedRow next(long line) throws IOException;

    /** Appends a cell to those of a row, within {@link #MAX_COLUMNS}. */
    static void add(List<Cell> cells, Cell cell) {
        if (cells.size() <= MAX_COLUMNS) {
            cells.add(cell);
        } else {
            Cell rest = cells.removeLast();
            cells.add(new Cell(rest.from() - (rest.quoted() ? 1 : 0), cell.to() + (cell.quoted() ? 1 : 0), false));
        }
    }

    /** Describes a number of cells. */
    static String columns(int count) {
        return (count > MAX_COLUMNS ? "more than " + MAX_COLUMNS : count) + " columns";
    }

    static MalformedDataException unclosedQuote(long line) {
        return brokenQuote(line, "a quoted value that never ends", "a closing quote before the end of the file");
    }

    static MalformedDataException textAfterQuote(long line) {
        return brokenQuote(line, "text after a closing quote", "a separator or the end of the line");
    }

    private static MalformedDataException brokenQuote(long line, String found, String expected) {
        return new MalformedDataException(line, Problem.of(found, expected).endingFile());
    }
}
