package org.parasift.io.internal.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.record.DelimitedRow;
import org.parasift.io.internal.record.DelimitedRow.Cell;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * Scans a row that exceeds the record limit or may have too many values, in bounded memory, so that the rows after it are still
 * read. Commons CSV 1.14.1 cannot: it has no limit, and holds all values of a row as a whole.
 */
final class OversizedRow {
    private final ByteWindow window;

    private final long largest;

    /** The bytes within the limit, once the row has exceeded it. Until then, the window holds them. */
    private byte @Nullable [] head;

    private long position;
    private long lines;

    /** The byte before the {@link #position}, or -1 at the end of the input. */
    private int current;

    /** Starts at the beginning of a window; {@code largest} is the record limit. */
    OversizedRow(ByteWindow window, long largest) {
        this.window = window;
        this.largest = largest;
    }

    /** Consumes a TSV row, which ends with the line on which its known {@code length} ends, and returns its leading values. */
    DelimitedRow skipTsv(int length, List<Cell> cells, boolean backslashes) throws IOException {
        while (position <= length || !endsLine()) {
            advance();
        }
        return row(cells, backslashes);
    }

    /** Consumes a CSV row, which may turn out to be within the limit. Throws {@link MalformedDataException} if its quotes are broken. */
    DelimitedRow takeCsv(char delimiter, boolean backslashes, long line) throws IOException {
        List<Cell> cells = new ArrayList<>();
        position = window.markLength();
        do {
            long from = position;
            advance();
            skipSpaces(delimiter);
            boolean quoted = current == '"';
            if (quoted) {
                from = position;
                skipQuoted(backslashes, line);
            }
            while (!quoted && current != delimiter && !endsLine()) {
                advance();
            }
            long to = position - (quoted ? 2 : 1);
            skipSpaces(delimiter);
            if (current != delimiter && !endsLine()) {
                throw RowParser.textAfterQuote(line);
            }
            if (to <= largest) {
                RowParser.add(cells, new Cell((int) from, (int) to, quoted));
            }
        } while (current == delimiter);
        return row(cells, backslashes);
    }

    /** Advances from an opening quote to the byte after the closing one. */
    private void skipQuoted(boolean backslashes, long line) throws IOException {
        for (advance(); current >= 0; advance()) {
            if (current == '\\' && backslashes) {
                advance();
            } else if (current == '"') {
                advance();
                if (current != '"') {
                    return;
                }
            }
        }
        throw RowParser.unclosedQuote(line);
    }

    private void skipSpaces(char delimiter) throws IOException {
        while (current != delimiter && !endsLine() && Character.isWhitespace(current)) {
            advance();
        }
    }

    private DelimitedRow row(List<Cell> cells, boolean backslashes) throws IOException {
        boolean pair = current == '\r' && window.peek(head == null ? (int) position : 0) == '\n';
        byte[] kept = head;
        if (kept == null) {
            return DelimitedRow.take(window, (int) position - 1, cells, backslashes);
        }
        if (pair) {
            advance();
        }
        List<Cell> leading = cells.stream().filter(cell -> cell.to() < largest).toList();
        return DelimitedRow.oversized(kept, leading, backslashes, lines);
    }

    private boolean endsLine() {
        return current == '\n' || current == '\r' || current < 0;
    }

    private void advance() throws IOException {
        if (head == null && position > largest) {
            head = Arrays.copyOfRange(window.bytes(), window.start(), window.start() + (int) largest);
            window.pass(window.start() + (int) position);
        }
        int previous = current;
        current = window.peek(head == null ? (int) position : 0);
        window.pass(window.start() + (head == null || current < 0 ? 0 : 1));
        position++;
        lines += current == '\r' || (current == '\n' && previous != '\r') ? 1 : 0;
    }
}
