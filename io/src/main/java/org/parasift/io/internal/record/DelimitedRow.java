package org.parasift.io.internal.record;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.spreadsheet.FormulaEscape;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.TextDecoder;

/**
 * A row of a CSV or TSV file, with its original bytes. Values are decoded one by one, so that a malformed byte fails only its
 * row, and the message has its offset.
 */
public final class DelimitedRow {
    private static final Pattern ESCAPE = Pattern.compile("\"(\")|\\\\([\"\\\\])");
    private static final Pattern ESCAPED_QUOTE = Pattern.compile("[\"\\\\](\")");
    private static final int UNKNOWN = -1;

    /** Fewer blank lines are parsed faster than a parser starts again. */
    private static final int MANY_BLANK_LINES = 16;

    /** The range of a value in its row, without enclosing quotes; {@code to} is exclusive. */
    public record Cell(int from, int to, boolean quoted, Backslash backslash) {
        public Cell(int from, int to, boolean quoted) {
            this(from, to, quoted, Backslash.AS_IN_ROW);
        }
    }

    /** What a backslash escapes in a quoted value. */
    public enum Backslash {
        AS_IN_ROW,
        QUOTE_OR_BACKSLASH,
        QUOTE_ONLY
    }

    private final byte[] bytes;
    private final long offset;
    private final int length;
    private final List<Cell> cells;
    private final boolean backslashes;
    private final long lines;

    /** The cells that have been decoded. Every decoder that accepts a cell gives the same value. */
    private final @Nullable String[] decoded;

    private DelimitedRow(byte[] bytes, long offset, int length, List<Cell> cells, boolean backslashes, long lines) {
        this.bytes = bytes;
        this.offset = offset;
        this.length = length;
        this.cells = cells;
        this.backslashes = backslashes;
        this.lines = lines;
        this.decoded = new String[cells.size()];
    }

    /**
     * Consumes the row at the start of a window, and the line terminator after it, which must have arrived.
     *
     * @param length the size of the row without its terminator
     * @param backslashes whether a backslash escapes a quote or another backslash in quoted values
     */
    public static DelimitedRow take(ByteWindow window, int length, List<Cell> cells, boolean backslashes) {
        int start = window.start();
        int end = start + length;
        boolean pair = end + 1 < window.end() && window.bytes()[end] == '\r' && window.bytes()[end + 1] == '\n';
        byte[] bytes = Arrays.copyOfRange(window.bytes(), start, Math.min(end + (pair ? 2 : 1), window.end()));
        window.pass(start + bytes.length);
        return new DelimitedRow(
                bytes, window.offset(start), length, cells, backslashes, TextDecoder.lines(bytes, 0, bytes.length));
    }

    /** Consumes a run of many empty lines as one blank row, or returns null if the window does not start with one. */
    public static @Nullable DelimitedRow takeBlankLines(ByteWindow window) {
        int size = window.blankLength();
        if (size < MANY_BLANK_LINES) {
            return null;
        }
        byte[] bytes = Arrays.copyOfRange(window.bytes(), window.start(), window.start() + size);
        long offset = window.offset(window.start());
        window.pass(window.start() + size);
        return new DelimitedRow(
                bytes, offset, 0, List.of(new Cell(0, 0, false)), false, TextDecoder.lines(bytes, 0, size));
    }

    /** Creates a row that exceeds the record limit from its first bytes and the values within them. */
    public static DelimitedRow oversized(byte[] head, List<Cell> cells, boolean backslashes, long lines) {
        return new DelimitedRow(head, 0, UNKNOWN, cells, backslashes, lines);
    }

    /** Returns whether the row exceeds the record limit, so that only its leading values and its lines are known. */
    public boolean isOversized() {
        return length == UNKNOWN;
    }

    /** Returns the number of values. */
    public int count() {
        return cells.size();
    }

    /** Returns the number of bytes without the line terminator. */
    public int length() {
        return length;
    }

    /** Returns the number of bytes with the line terminator. */
    public int size() {
        return bytes.length;
    }

    /** Returns the number of line terminators. */
    public long lines() {
        return lines;
    }

    /** Returns the bytes with the line terminator, as ISO 8859-1. */
    public String source() {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Returns the bytes with the line terminator, which must not be modified. */
    byte[] bytes() {
        return bytes;
    }

    /** Returns whether a value can be decoded. */
    public boolean isText(int index) {
        return TextDecoder.isText(Arrays.copyOfRange(bytes, cells.get(index).from, cells.get(index).to));
    }

    Cell range(int index) {
        return cells.get(index);
    }

    public boolean isQuoted(int index) {
        return cells.get(index).quoted;
    }

    /** Returns whether a value begins with a quote that does not enclose it. */
    public boolean hasLiteralQuote() {
        for (Cell cell : cells) {
            int first = cell.from;
            while (first < cell.to && Character.isWhitespace(bytes[first])) {
                first++;
            }
            if (!cell.quoted && first < cell.to && bytes[first] == '"') {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a value contains only spaces and tabs. */
    public boolean isBlank(int index) {
        Cell cell = cells.get(index);
        for (int i = cell.from; i < cell.to; i++) {
            if (bytes[i] != ' ' && bytes[i] != '\t') {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the row is decoration: {@code |---|---|}, {@code ----+-----} or a closing Markdown code fence. */
    public boolean isRule() {
        int dashes = 0;
        for (int i = 0; i < length; i++) {
            if ("-=+|:` ".indexOf(bytes[i]) < 0) {
                return false;
            }
            dashes += bytes[i] == '-' || bytes[i] == '=' || bytes[i] == '`' ? 1 : 0;
        }
        return dashes > 2;
    }

    /** Decodes and unquotes a cell. */
    public String cell(int index, TextDecoder decoder) {
        Cell cell = cells.get(index);
        String value = unquote(cell, decoder.decode(bytes, cell.from, cell.to, offset + cell.from));
        decoded[index] = value;
        return value;
    }

    private String unquote(Cell cell, String value) {
        if (!cell.quoted) {
            return value;
        }
        if (cell.backslash == Backslash.QUOTE_ONLY) {
            return ESCAPED_QUOTE.matcher(value).replaceAll("$1");
        }
        return backslashes || cell.backslash == Backslash.QUOTE_OR_BACKSLASH
                ? ESCAPE.matcher(value).replaceAll("$1$2")
                : value.replace("\"\"", "\"");
    }

    /** Returns a cell without failing on malformed bytes or counting them. */
    public String cell(int index) {
        String value = decoded[index];
        return value != null ? value : cell(index, TextDecoder.replacing());
    }

    /** Returns the value of such a {@link #cell(int) cell}. */
    public String text(int index) {
        return FormulaEscape.unescape(cell(index));
    }

    /** Returns the {@link #text} of each cell. */
    public List<String> texts() {
        return IntStream.range(0, count()).mapToObj(this::text).toList();
    }

    /** Throws {@link MalformedDataException} if the decoder refuses any cell. */
    public void requireText(TextDecoder decoder) {
        for (Cell cell : cells) {
            decoder.decode(bytes, cell.from, cell.to, offset + cell.from);
        }
    }
}
