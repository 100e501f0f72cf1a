package org.parasift.io.internal.record;

import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.parasift.io.internal.spreadsheet.FormulaEscape;

/**
 * A row of a table, with all its columns.
 *
 * @param header the table's header
 * @param cells the values; a malformed row may have more or fewer than the header
 * @param written the cells as they are in a CSV or TSV file, with any {@linkplain FormulaEscape escape}; empty for other input
 * @param literals the values as JSON if the input has types; otherwise empty
 * @param excerpt the row's part of a CSV or TSV file
 */
public record TableRow(
        Header header, List<String> cells, List<String> written, List<String> literals, Optional<RowExcerpt> excerpt)
        implements SourceRecord {
    /** Copies the values. */
    public TableRow {
        cells = List.copyOf(cells);
        written = List.copyOf(written);
        literals = List.copyOf(literals);
    }

    /** Creates a row that is not from a CSV or TSV file. */
    public TableRow(Header header, List<String> cells, List<String> literals) {
        this(header, cells, List.of(), literals, Optional.empty());
    }

    /** Creates a row from the cells of a CSV or TSV file. */
    public static TableRow ofWritten(Header header, List<String> written, RowExcerpt excerpt) {
        List<String> cells = new ArrayList<>(written.size());
        for (String cell : written) {
            cells.add(FormulaEscape.unescape(cell));
        }
        return new TableRow(header, cells, written, List.of(), Optional.of(excerpt));
    }

    /**
     * The columns and dialect of a table.
     *
     * @param names the column names; all are empty if the table has no header
     * @param written the names as they are in a CSV or TSV file; empty for other input
     * @param text the index of the text column
     * @param separator the character between values
     * @param lineEnd the line terminator
     * @param byteOrderMark the byte order mark, or an empty string
     */
    public record Header(
            List<String> names, List<String> written, int text, char separator, String lineEnd, String byteOrderMark) {
        /** Copies the names. */
        public Header {
            names = List.copyOf(names);
            written = List.copyOf(written);
        }

        /** Creates a header that is not copied from a CSV or TSV file. */
        public Header(List<String> names, int text, char separator, String lineEnd, String byteOrderMark) {
            this(names, List.of(), text, separator, lineEnd, byteOrderMark);
        }

        /** {@return whether the table has no header row} */
        public boolean isAbsent() {
            return Collections.frequency(names, "") == names.size();
        }

        /** {@return the names by which options select the columns, which are numbers from 1 if there is no header} */
        public List<String> selectors() {
            return isAbsent()
                    ? IntStream.rangeClosed(1, names.size())
                            .mapToObj(Integer::toString)
                            .toList()
                    : names;
        }

        /** Returns the header of a row that has its text in this column. */
        public Header withText(int column) {
            return column == text ? this : new Header(names, written, column, separator, lineEnd, byteOrderMark);
        }

        /** Makes the names unique as pandas does: {@code Unnamed: 0} for a blank and {@code url.1} for a repeat. */
        public List<String> keys() {
            Set<String> keys = new LinkedHashSet<>();
            Map<String, Integer> repeats = new HashMap<>();
            for (String name : selectors()) {
                String stem = name.isBlank() ? "Unnamed: " + keys.size() : name.strip();
                String key = stem;
                while (!keys.add(key)) {
                    key = stem + "." + repeats.merge(stem, 1, Integer::sum);
                }
            }
            return List.copyOf(keys);
        }
    }

    /** Creates a row from named values, one of which is named {@code text}. */
    public static TableRow of(Map<String, String> values) {
        List<String> names = List.copyOf(values.keySet());
        return new TableRow(
                new Header(names, names.indexOf("text"), ',', "\n", ""), List.copyOf(values.values()), List.of());
    }

    @Override
    public boolean isComplete() {
        return excerpt.map(RowExcerpt::hasRow).orElse(true);
    }

    @Override
    public String text() {
        return header.text() < 0 ? "" : cell(header.text());
    }

    @Override
    public byte[] bytes(Charset charset) {
        return excerpt.map(own -> own.bytes(charset)).orElse(new byte[0]);
    }

    @Override
    public long size() {
        long size = 0;
        for (String cell : cells) {
            size += cell.length() + 1L;
        }
        return size;
    }

    /** Returns the value at a column index, or an empty string if the row is too short. */
    public String cell(int column) {
        return column < cells.size() ? cells.get(column) : "";
    }
}
