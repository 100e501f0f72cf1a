package org.parasift.io.internal.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.record.DelimitedRow;
import org.parasift.io.internal.record.DelimitedRow.Backslash;
import org.parasift.io.internal.record.DelimitedRow.Cell;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.DamagedException;

/*
 * Commons CSV 1.14.1 takes the dialect before the first row, but a TSV file may show it in the last: pandas quotes a value
 * only if it needs quotes, and most other programs never do. Either setting then misreads a file without an error:
 *
 *   with quotes      1␉"Stop␊2␉now"       two rows become one
 *   without quotes   1␉"A ""b"" c"        the quotes stay in the text
 */

/**
 * Parses tab-separated values. Quotes enclose a value only if they are well-formed and the table shows that they are syntax.
 * Not thread-safe.
 *
 * <pre>
 * a␉"b ""c"""␉d   =>   a | b "c" | d          a␉"We go," he said.␉d   =>   a | "We go," he said. | d
 * </pre>
 *
 * <p>Commons CSV is not used here, because it needs the dialect in advance, and that of a TSV file may show only in its
 * last row.
 */
final class TsvParser implements RowParser {
    /** The longest quoted value; the opening quote of a longer one is text. */
    private static final int LONGEST_QUOTED = 1 << 20;

    /** The number of bytes that show whether values with commas are quoted. */
    private static final int SAMPLE = 1 << 16;

    private static final int NOT_QUOTED = -1;

    private final ByteWindow window;
    private final boolean separated;
    private final int columns;
    private final boolean allQuoted;
    private final long largest;

    /** The number of bytes of a row that are split into values. */
    private final long searched;

    private boolean commasQuoted;
    private boolean backslashes;

    /**
     * Creates a parser.
     *
     * @param columns the number of columns, or 0 if it is not known; a single column may contain tabs
     * @param allQuoted whether values are quoted even if they need not be
     * @param largest the maximum size of a row in bytes
     */
    TsvParser(ByteWindow window, int columns, boolean allQuoted, long largest) {
        this.window = window;
        this.separated = columns != 1;
        this.columns = columns;
        this.allQuoted = allQuoted;
        this.largest = largest;
        this.searched = Math.max(largest, LONGEST_QUOTED);
    }

    /** Finds out from the next rows whether every value with a comma is quoted, as in Excel's output. */
    void sampleCommas(BooleanSupplier stalled) throws IOException {
        if (allQuoted) {
            return;
        }
        // While this is set, closingQuote accepts every well-formed value with a comma, which the scan relies on.
        commasQuoted = true;
        commasQuoted = hasOnlyQuotedCommas(stalled);
    }

    private boolean hasOnlyQuotedCommas(BooleanSupplier stalled) throws IOException {
        boolean hasComma = false;
        int column = 0;
        // The closing quote of the last quoted value. Tabs and line breaks before it start no value.
        int close = NOT_QUOTED;
        int previous = '\t';
        try {
            for (int at = 0; at < SAMPLE; at++) {
                if ((at == window.size() && previous == '\n' && stalled.getAsBoolean()) || window.peek(at) < 0) {
                    break;
                }
                int next = window.peek(at);
                if (at > close && (previous == '\t' || endsLine(previous))) {
                    column = at > 0 && previous == '\t' ? column + 1 : 0;
                    close = next == '"' ? closingQuote(at, column) : NOT_QUOTED;
                }
                if (next == ',' && at > close) {
                    return false;
                }
                hasComma |= next == ',';
                previous = next;
            }
        } catch (DamagedException e) {
            // The stream repeats the error once the rows before it have been read.
        }
        return hasComma;
    }

    @Override
    public @Nullable DelimitedRow next(long line) throws IOException {
        if (window.peek(0) < 0) {
            return null;
        }
        DelimitedRow blank = DelimitedRow.takeBlankLines(window);
        if (blank != null) {
            return blank;
        }
        List<Cell> cells = new ArrayList<>();
        int length = split(cells);
        if (columns > 0 && cells.size() != columns && !backslashes && window.contains("\\\"", length)) {
            backslashes = true; // as Spark writes them, if that gives all columns
            split(cells);
            backslashes = cells.size() == columns;
            length = split(cells);
        }
        if (length > largest) {
            return new OversizedRow(window, largest).skipTsv(length, cells, backslashes);
        }
        if (window.peek(length) == '\r') {
            window.peek(length + 1); // waits for a line feed
        }
        return DelimitedRow.take(window, length, cells, backslashes);
    }

    /** Replaces the cells with those of the next row, and returns its length. */
    private int split(List<Cell> cells) throws IOException {
        cells.clear();
        int end = window.markLength() - 1;
        do {
            int start = end + 1;
            Cell quoted = window.peek(start) == '"' ? quotedValue(start, cells.size()) : null;
            end = quoted == null ? start : quoted.to();
            while (!endsValue(window.peek(end)) && end <= searched) {
                end++;
            }
            RowParser.add(cells, quoted == null ? new Cell(start, end, false) : quoted);
        } while (window.peek(end) == '\t' && end <= searched);
        return end;
    }

    /**
     * Returns the value that a quote opens, or null if the quote is text. R writes both {@code "5\""} and {@code "C:\"}, so a
     * value that does not end in the table's dialect is tried in the other one. That does not affect other values.
     */
    private @Nullable Cell quotedValue(int open, int column) throws IOException {
        int close = closingQuote(open, column);
        Backslash backslash = Backslash.AS_IN_ROW;
        if (close == NOT_QUOTED && allQuoted && columns > 0) {
            if (backslashes) {
                backslash = Backslash.QUOTE_ONLY;
                close = closingQuoteAfterBackslash(open);
            } else {
                backslash = Backslash.QUOTE_OR_BACKSLASH;
                backslashes = true;
                close = closingQuote(open, column);
                backslashes = false;
            }
        } else if (close == NOT_QUOTED && !backslashes && columns > 0) {
            backslash = Backslash.QUOTE_OR_BACKSLASH;
            close = closingQuoteAfterEscapedQuote(open, column);
        }
        return close == NOT_QUOTED ? null : new Cell(open + 1, close, true, backslash);
    }

    /**
     * Returns the position of the quote that closes a value with escaped quotes, or {@link #NOT_QUOTED}. Spark writes {@code
     * "5\""} under an unquoted header. A value with a tab is left to {@link #next}, which counts the columns.
     */
    private int closingQuoteAfterEscapedQuote(int open, int column) throws IOException {
        boolean hasQuote = false;
        for (int at = open + 1; at - open <= LONGEST_QUOTED; at++) {
            int next = window.peek(at);
            if (next == '"') {
                return hasQuote && isLastInValue(at) && needsQuotes(open, at, column, true) ? at : NOT_QUOTED;
            } else if (next == '\\' && (window.peek(at + 1) == '"' || window.peek(at + 1) == '\\')) {
                at++;
                hasQuote |= window.peek(at) == '"';
            } else if (next == '\\' || next == '\t' || next < 0) {
                return NOT_QUOTED; // Spark doubles a backslash, so "C:\talks" is text
            }
        }
        return NOT_QUOTED;
    }

    /** Returns the position of the quote that closes a value whose last character is a backslash, or {@link #NOT_QUOTED}. */
    private int closingQuoteAfterBackslash(int open) throws IOException {
        for (int at = open + 1; at - open <= LONGEST_QUOTED && window.peek(at) >= 0; at++) {
            int next = window.peek(at);
            if ((next == '\\' || next == '"') && window.peek(at + 1) == '"') {
                at++;
                if (next == '\\' && isLastInValue(at)) {
                    return at;
                }
            } else if (next == '"') {
                return NOT_QUOTED;
            }
        }
        return NOT_QUOTED;
    }

    /** Returns the position of the quote that closes a value in a column, or {@link #NOT_QUOTED}. */
    private int closingQuote(int open, int column) throws IOException {
        boolean escapes = false;
        for (int at = open + 1; at - open <= LONGEST_QUOTED && window.peek(at) >= 0; at++) {
            int next = window.peek(at);
            if ((next == '\\' && backslashes) || (next == '"' && window.peek(at + 1) == '"')) {
                escapes = true;
                at++;
            } else if (next == '"' && isLastInValue(at)) {
                return allQuoted || needsQuotes(open, at, column, escapes) ? at : NOT_QUOTED;
            } else if (next == '"' && allQuoted && columns > 0 && window.peek(at - 1) == '\\') {
                backslashes = true; // as R writes them
            } else if (next == '"') {
                return NOT_QUOTED;
            }
        }
        return NOT_QUOTED;
    }

    private boolean isLastInValue(int quote) throws IOException {
        int after = quote + 1;
        while (after <= searched && window.peek(after) == ' ') {
            after++;
        }
        return endsValue(window.peek(after));
    }

    /** Returns whether a writer had to quote a value. Line breaks are no evidence if each line has all columns by itself. */
    private boolean needsQuotes(int open, int close, int column, boolean escapes) throws IOException {
        int cells = column + 1;
        boolean lines = false;
        boolean special = escapes;
        for (int at = open; at < close || (at <= searched && !endsLine(window.peek(at))); at++) {
            int next = window.peek(at);
            special |= at < close && (next == '\t' || (next == ',' && commasQuoted));
            if (next == '\t') {
                cells++;
            } else if (next == '\n' || (next == '\r' && window.peek(at + 1) != '\n')) {
                if (cells != columns) {
                    return true;
                }
                lines = true;
                cells = 1;
            }
        }
        return lines ? cells != columns : special;
    }

    private boolean endsValue(int next) {
        return endsLine(next) || (next == '\t' && separated);
    }

    private static boolean endsLine(int next) {
        return next == '\n' || next == '\r' || next < 0;
    }
}
