package org.parasift.io.internal.table;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.record.DelimitedRow;
import org.parasift.io.internal.record.DelimitedRow.Cell;
import org.parasift.io.internal.stream.ByteWindow;

/**
 * Parses a table with Commons CSV, which reads each byte as one ISO 8859-1 character. Quoting follows RFC 4180 until a row
 * can be read only with {@code \"} for a quote, as Spark and R write it. A plain list and the output of sqlite3 are
 * written without quoting, and may also have values such as {@code "Go," he said.} Not thread-safe.
 *
 * <p>Three options of Commons CSV 1.14.1 stay off because they corrupt text: {@code trailingData} drops quotation marks,
 * {@code lenientEof} swallows the rows after an unclosed quote, and {@code escape} puts a line break into {@code C:\new}.
 */
final class CsvParser implements RowParser {
    /** The delimiter of single-column tables: no byte maps to it. */
    private static final char NO_DELIMITER = '\u0100';

    private final ByteWindow window;
    private final char delimiter;
    private final int columns;
    private final boolean mayBeUnquoted;
    private final long largest;
    private boolean backslashes;
    private boolean quoting = true;
    private @Nullable Iterator<CSVRecord> records;

    /** Whether Commons CSV has seen the end of the input. */
    private boolean exhausted;

    /** A row that has been parsed but not consumed; its {@code length} excludes the line terminator. */
    private record Parsed(List<Cell> cells, int length) {}

    /**
     * Creates a parser.
     *
     * @param separator the byte between values, or 0 for a single column
     * @param columns the number of columns, or 0 if it is not known
     * @param mayBeUnquoted whether a row with broken quotes may have been written without quoting
     * @param largest the maximum size of a row in bytes
     */
    CsvParser(ByteWindow window, char separator, int columns, boolean mayBeUnquoted, long largest) {
        this.window = window;
        this.delimiter = separator == 0 ? NO_DELIMITER : separator;
        this.columns = columns;
        this.mayBeUnquoted = mayBeUnquoted;
        this.largest = largest;
    }

    @Override
    public @Nullable DelimitedRow next(long line) throws IOException {
        DelimitedRow blank = window.peek(0) < 0 ? null : DelimitedRow.takeBlankLines(window);
        if (blank != null) {
            records = null;
            return blank;
        }
        try {
            Parsed row = mayBeUnquoted ? parseQuotedOrNot() : parseInEitherDialect();
            return row == null ? null : DelimitedRow.take(window, row.length, row.cells, backslashes);
        } catch (RowTooLarge e) {
            return new OversizedRow(window, largest).takeCsv(delimiter, backslashes, line);
        } catch (CSVException e) {
            throw exhausted ? RowParser.unclosedQuote(line) : RowParser.textAfterQuote(line);
        }
    }

    /** A quote that is still open at the end stays an error, because the file may be cut off inside a value. */
    private @Nullable Parsed parseQuotedOrNot() throws IOException {
        boolean hadBackslashes = backslashes;
        try {
            return parseInEitherDialect();
        } catch (CSVException notQuoted) {
            if (exhausted) {
                throw notQuoted;
            }
        }
        quoting = false;
        try {
            return parseAgain(hadBackslashes);
        } finally {
            quoting = true;
            records = null;
        }
    }

    private @Nullable Parsed parseInEitherDialect() throws IOException {
        if (backslashes) {
            return parse();
        }
        Parsed row;
        try {
            row = parse();
        } catch (CSVException notRfc4180) {
            return parseAgain(true);
        }
        if (row == null || columns == 0 || row.cells.size() == columns || !window.contains("\\\"", row.length)) {
            return row;
        }
        return parseAgain(hasAllColumnsWithBackslashes());
    }

    private boolean hasAllColumnsWithBackslashes() throws IOException {
        try {
            Parsed row = parseAgain(true);
            return row != null && row.cells.size() == columns;
        } catch (CSVException | RowTooLarge e) {
            return false;
        }
    }

    /** Starts a new parser at the current row. */
    private @Nullable Parsed parseAgain(boolean withBackslashes) throws IOException {
        backslashes = withBackslashes;
        records = null;
        return parse();
    }

    private @Nullable Parsed parse() throws IOException {
        int mark = window.markLength();
        records = mark > 0 ? null : records; // Commons CSV would take the mark for text
        if (mark > 0 && window.peek(mark) < 0) {
            return new Parsed(List.of(new Cell(mark, mark, false)), mark);
        }
        Iterator<CSVRecord> current = records != null ? records : open(mark);
        records = null; // after an exception, the parser is in the middle of a row
        try {
            Parsed row = current.hasNext() ? locate(current.next(), mark) : null;
            records = current;
            return row;
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    private Iterator<CSVRecord> open(int skipped) throws IOException {
        exhausted = false;
        return CSVFormat.RFC4180
                .builder()
                .setDelimiter(delimiter)
                .setQuote(quoting ? Character.valueOf('"') : null)
                .setIgnoreSurroundingSpaces(true)
                .get()
                .parse(new Input(skipped))
                .iterator();
    }

    /** Finds the bytes of each value, which Commons CSV does not report. Unquoted values keep the spaces around them. */
    private Parsed locate(CSVRecord record, int mark) throws IOException {
        List<Cell> cells = new ArrayList<>(record.size());
        int end = mark - 1;
        for (int i = 0; i < record.size(); i++) {
            String value = record.get(i);
            int start = end + 1;
            int first = start;
            while (!endsValue(first) && Character.isWhitespace(window.peek(first))) {
                first++;
            }
            boolean quoted = quoting && window.peek(first) == '"';
            int last = first + value.length() + (quoted ? 1 + quotes(value) : 0);
            end = last;
            while (!endsValue(end)) {
                end++;
            }
            RowParser.add(cells, quoted ? new Cell(first + 1, last, true) : new Cell(start, end, false));
        }
        if (end > largest) {
            throw new RowTooLarge();
        }
        return new Parsed(cells, end);
    }

    private boolean endsValue(int distance) throws IOException {
        int next = window.peek(distance);
        return next == delimiter || next == '\n' || next == '\r' || next < 0;
    }

    private static int quotes(String value) {
        int quotes = 0;
        for (int at = value.indexOf('"'); at >= 0; at = value.indexOf('"', at + 1)) {
            quotes++;
        }
        return quotes;
    }

    /** Passes the window to Commons CSV without consuming it, and stops a row that outgrows a limit. */
    private final class Input extends Reader {
        /** The stream offset of the next byte. */
        private long position;

        private boolean escaped;

        /** The number of delimiters, quoted or not, after the first {@link #MAX_COLUMNS} bytes of the current row. */
        private int delimiters;

        Input(int skipped) {
            this.position = window.offset(window.start()) + skipped;
        }

        @Override
        public int read(char[] into, int offset, int length) throws IOException {
            // The parser asks for more only when it has used all, so these bytes are of one row.
            int given = (int) (position - window.offset(window.start()));
            long allowed = Math.min(largest, Integer.MAX_VALUE) + "\r\n".length() - given;
            delimiters = given < MAX_COLUMNS ? 0 : delimiters;
            if (allowed <= 0 || delimiters > MAX_COLUMNS) {
                throw new RowTooLarge();
            }
            if (window.peek(given) < 0) {
                exhausted = true;
                return -1;
            }
            byte[] bytes = window.bytes();
            int from = window.start() + given;
            int count = (int) Math.min(Math.min(length, allowed), window.end() - from);
            for (int i = 0; i < count; i++) {
                into[offset + i] = (char) (bytes[from + i] & 0xFF);
            }
            for (int i = 0; given >= MAX_COLUMNS && i < count; i++) {
                delimiters += into[offset + i] == delimiter ? 1 : 0;
            }
            if (backslashes) {
                hideEscapedQuotes(into, offset, offset + count);
            }
            position += count;
            return count;
        }

        private void hideEscapedQuotes(char[] chars, int from, int to) {
            for (int i = from; i < to; i++) {
                chars[i] = escaped && chars[i] == '"' ? '\'' : chars[i];
                escaped = !escaped && chars[i] == '\\';
            }
        }

        @Override
        public void close() {}
    }

    private static final class RowTooLarge extends IOException {
        private static final long serialVersionUID = 1L;
    }
}
