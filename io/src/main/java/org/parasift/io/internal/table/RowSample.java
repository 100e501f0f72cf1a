package org.parasift.io.internal.table;

import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.record.DelimitedRow;
import org.parasift.io.internal.record.DelimitedRow.Cell;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.TextDecoder;

/**
 * Tries a separator on the rows that have arrived, without consuming them or waiting for more. The separator may be wrong
 * and a line may be a title, so a line with broken quotes is split as if they were text.
 */
final class RowSample {
    private final ByteWindow window;
    private final int origin;
    private final char separator;
    private final boolean last;
    private RowParser parser;
    private long line;

    /**
     * A row and its place.
     *
     * @param start its distance from the start of the window
     * @param line its first line, counted from 1
     */
    record Row(int start, long line, DelimitedRow values) {
        /** Throws {@link MalformedDataException} with the line of this row if the decoder refuses any cell. */
        void requireText(TextDecoder decoder) {
            try {
                values.requireText(decoder);
            } catch (MalformedDataException e) {
                throw new MalformedDataException(line, e.problem());
            }
        }
    }

    /**
     * Starts a sample.
     *
     * @param separator the byte between values, or 0 for a single column
     * @param skipped the length of a first line that is not a row, or 0
     * @param last whether no larger sample will follow, so that a quote that is still open is text
     */
    RowSample(ByteWindow source, char separator, int skipped, boolean last) {
        this.window = source.arrived();
        this.origin = source.start();
        this.separator = separator;
        this.last = last;
        this.parser = newParser();
        this.line = skipped > 0 ? 2 : 1;
        window.pass(origin + skipped);
    }

    private RowParser newParser() {
        return separator == '\t'
                ? new TsvParser(window, 0, true, Integer.MAX_VALUE)
                : new CsvParser(window, separator, 0, false, Integer.MAX_VALUE);
    }

    /** Returns the next row, or null if it has not arrived completely. */
    @Nullable
    Row next() throws IOException {
        int start = window.start() - origin;
        DelimitedRow values;
        try {
            values = parser.next(line);
        } catch (MalformedDataException brokenQuote) {
            values = plainLine();
        } catch (EOFException incomplete) {
            values = last ? plainLine() : null;
        }
        if (values == null) {
            return null;
        }
        Row row = new Row(start, line, values);
        line += values.lines();
        return row;
    }

    private @Nullable DelimitedRow plainLine() {
        List<Cell> cells = new ArrayList<>();
        int start = 0;
        int end = 0;
        for (; end < window.size() && !window.isLineEnd(end); end++) {
            if (separator != 0 && window.bytes()[window.start() + end] == (byte) separator) {
                RowParser.add(cells, new Cell(start, end, false));
                start = end + 1;
            }
        }
        // After a carriage return, a line feed may be on its way.
        if (!window.ended() && end + 1 >= window.size()) {
            return null;
        }
        RowParser.add(cells, new Cell(start, end, false));
        parser = newParser();
        return DelimitedRow.take(window, end, cells, false);
    }
}
