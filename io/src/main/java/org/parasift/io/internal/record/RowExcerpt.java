package org.parasift.io.internal.record;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.field.WrittenText;
import org.parasift.io.internal.spreadsheet.FormulaEscape;
import org.parasift.io.internal.stream.TextDecoder;

/** A row as it appears in a CSV or TSV file, with the lines between the previous row and this one. Immutable. */
public final class RowExcerpt {
    /** The ways to escape a quoted value: RFC 4180, Spark's and R's. */
    private static final List<UnaryOperator<String>> ESCAPES = List.of(
            value -> value.replace("\"", "\"\""),
            value -> value.replace("\\", "\\\\").replace("\"", "\\\""),
            value -> value.replace("\"", "\\\""));

    private final Gap before;
    private final @Nullable DelimitedRow row;
    private final char separator;

    /**
     * The lines that are not records, such as a title, the header and blank lines.
     *
     * @param bytes their bytes as ISO 8859-1
     * @param headerEnds the offset at which the line terminator of each header begins
     */
    public record Gap(String bytes, List<Integer> headerEnds) {
        public static final Gap NONE = new Gap("", List.of());

        String text(int from, int to) {
            return new String(bytes.substring(from, to).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        }
    }

    /** Creates an excerpt, whose row is null if it was too large to keep, or if the file ends after the lines. */
    public RowExcerpt(Gap before, @Nullable DelimitedRow row, char separator) {
        this.before = before;
        this.row = row;
        this.separator = separator;
    }

    /** Returns the lines before the row, with more columns in each header and in each row of empty cells. */
    public String before(List<String> addedColumns) {
        if (before.bytes.isEmpty()) {
            return "";
        }
        String names = addedColumns.stream()
                .map(name -> separator + quote(name, separator))
                .collect(Collectors.joining());
        StringBuilder lines = new StringBuilder();
        int copied = 0;
        for (int end : before.headerEnds) {
            lines.append(before.text(copied, end)).append(names);
            copied = end;
        }
        lines.append(before.text(copied, before.bytes.length()));
        return widenEmptyRows(lines.toString(), addedColumns.size());
    }

    /** Adds so many cells to each line that has only separators. */
    private String widenEmptyRows(String lines, int count) {
        String one = String.valueOf(separator);
        return Pattern.compile("(?m)^(?:" + Pattern.quote(one) + ")++$")
                .matcher(lines)
                .replaceAll("$0" + Matcher.quoteReplacement(one.repeat(count)));
    }

    /** Returns whether the row was small enough to keep. */
    public boolean hasRow() {
        return row != null;
    }

    /** Returns whether all bytes of the row could be decoded. */
    public boolean isText() {
        return row == null || TextDecoder.isText(row.bytes());
    }

    byte[] bytes(Charset charset) {
        byte[] all = (before.bytes + (row == null ? "" : row.source())).getBytes(StandardCharsets.ISO_8859_1);
        return charset.equals(StandardCharsets.UTF_8) ? all : new String(all, StandardCharsets.UTF_8).getBytes(charset);
    }

    /**
     * Returns the row and its line terminator, with edits. Everything else keeps its form.
     *
     * @param replaced the new values of some cells, by index
     * @param added the values to insert after the first {@code width} cells
     */
    public String with(Map<Integer, String> replaced, int width, List<String> added) {
        if (row == null) {
            throw new IllegalStateException("an oversized row has no source");
        }
        Splice edited = new Splice(row);
        for (int i = 0; !replaced.isEmpty() && i < Math.min(width, row.count()); i++) {
            String value = replaced.get(i);
            if (value != null) {
                DelimitedRow.Cell cell = row.range(i);
                int quote = cell.quoted() ? 1 : 0;
                edited.replace(cell.from() - quote, cell.to() + quote, inFormOf(row, i, value));
            }
        }
        StringBuilder more = new StringBuilder();
        for (int i = row.count(); i < width && (!added.isEmpty() || hasAnyFrom(i, replaced)); i++) {
            more.append(separator).append(quote(replaced.getOrDefault(i, ""), separator));
        }
        added.forEach(value -> more.append(separator).append(quote(value, separator)));
        int end = endOf(row, width);
        return edited.replace(end, end, more.toString()).finish();
    }

    private static boolean hasAnyFrom(int index, Map<Integer, String> cells) {
        return cells.keySet().stream().anyMatch(column -> column >= index);
    }

    /** Returns the offset of the separator after so many cells, or of the row's end. */
    private int endOf(DelimitedRow cells, int count) {
        if (count >= cells.count()) {
            return cells.length();
        }
        int end = cells.range(count).from() - 1;
        while (cells.bytes()[end] != (byte) separator) {
            end--;
        }
        return end;
    }

    /** Writes a value with the quotes and escapes that a cell has. */
    private String inFormOf(DelimitedRow cells, int index, String value) {
        DelimitedRow.Cell cell = cells.range(index);
        String raw = decode(cells, cell.from(), cell.to());
        if (cell.quoted() && (callsForQuotes(value) || !callsForQuotes(cells.cell(index)))) {
            UnaryOperator<String> own = raw.indexOf('\\') < 0 || value.endsWith("\\")
                    ? ESCAPES.getFirst()
                    : ESCAPES.stream()
                            .filter(escape -> escape.apply(cells.cell(index)).equals(raw))
                            .findFirst()
                            .orElse(ESCAPES.getFirst());
            return '"' + own.apply(value) + '"';
        }
        String line = !cell.quoted() && separator == '\t' && WrittenText.hasEscapedLineBreak(raw)
                ? escapeAsIn(raw, value)
                : value;
        if (cells.count() == 1 && line.isBlank()) {
            return '"' + line + '"'; // a blank line is no row
        }
        // A file that has quotation marks in an unquoted value is read without quoting.
        boolean quotesAreText =
                !cell.quoted() && raw.indexOf('"') >= 0 && (!line.startsWith("\"") || raw.startsWith("\""));
        return quotesAreText && !needsQuotes(line.replace('"', ' '), separator) ? line : quote(line, separator);
    }

    /** Returns whether a value explains its quotes, so that the file may not quote others. Excel quotes commas in TSV too. */
    private boolean callsForQuotes(String value) {
        return needsQuotes(value, separator) || value.indexOf(',') >= 0;
    }

    private static String escapeAsIn(String raw, String value) {
        String text = WrittenText.hasLiteralBackslash(raw) ? value : value.replace("\\", "\\\\");
        return text.replace("\n", "\\n").replace("\r", "\\r").replace("\t", "\\t");
    }

    /** Quotes a value only if that is needed. Commons CSV quotes more, and TSV readers take needless quotes for text. */
    public static String quote(String value, char separator) {
        return needsQuotes(value, separator) ? '"' + value.replace("\"", "\"\"") + '"' : value;
    }

    private static boolean needsQuotes(String value, char separator) {
        return value.indexOf(separator) >= 0
                || value.indexOf('"') >= 0
                || value.indexOf('\n') >= 0
                || value.indexOf('\r') >= 0
                || (separator != '\t' && FormulaEscape.hidesFormula(value));
    }

    @Override
    public String toString() {
        return new String(bytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    private static String decode(DelimitedRow row, int from, int to) {
        return TextDecoder.replacing().decode(row.bytes(), from, to, 0);
    }

    /** Copies a row from left to right, replacing ranges of its bytes. */
    private static final class Splice {
        /** Room for the usual added columns. */
        private static final int SPARE = 64;

        private final DelimitedRow row;
        private final StringBuilder text;
        private int copied;

        Splice(DelimitedRow row) {
            this.row = row;
            this.text = new StringBuilder(row.size() + SPARE);
        }

        Splice replace(int from, int to, String replacement) {
            text.append(decode(row, copied, from)).append(replacement);
            copied = to;
            return this;
        }

        String finish() {
            return text.append(decode(row, copied, row.size())).toString();
        }
    }
}
