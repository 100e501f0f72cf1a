package org.parasift.io.internal.data;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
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
 * All columns of an input row, so that writers can pass them through.
 *
 * @param header the table's header
 * @param cells the values; a malformed row may have more or fewer than the header
 * @param written the cells as they are in a CSV or TSV file, with any {@linkplain FormulaEscape escape}; empty for other input
 * @param literals the values as JSON if the input has types; otherwise empty
 * @param source the bytes of the row and of everything since the previous row, as ISO 8859-1; empty if unavailable
 * @param position the index of the row in its file if rows are grouped into articles; otherwise -1
 * @param json the object, if the row was made from one
 */
public record TableRow(
        Header header,
        List<String> cells,
        List<String> written,
        List<String> literals,
        String source,
        long position,
        Optional<JsonObject> json) {
    /** Copies the values. */
    public TableRow {
        cells = List.copyOf(cells);
        written = List.copyOf(written);
        literals = List.copyOf(literals);
    }

    TableRow(Header header, List<String> cells, List<String> literals, String source) {
        this(header, cells, List.of(), literals, source, -1, Optional.empty());
    }

    /** Creates a row from the cells of a CSV or TSV file. */
    static TableRow ofWritten(Header header, List<String> written, String source) {
        List<String> cells = new ArrayList<>(written.size());
        for (String cell : written) {
            cells.add(FormulaEscape.unescape(cell));
        }
        return new TableRow(header, cells, written, List.of(), source, -1, Optional.empty());
    }

    /** Returns a copy with another {@link #source()}. */
    public TableRow withSource(String bytes) {
        return new TableRow(header, cells, written, literals, bytes, position, json);
    }

    /** Returns a copy with another {@link #position()}. */
    public TableRow at(long index) {
        return new TableRow(header, cells, written, literals, source, index, json);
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
        Header withText(int column) {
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
                new Header(names, names.indexOf("text"), ',', "\n", ""), List.copyOf(values.values()), List.of(), "");
    }

    /** Creates a row from the top-level members of an object. A nested text moves to a column of its own. */
    public static TableRow of(JsonObject object) {
        List<String> names = new ArrayList<>();
        List<String> cells = new ArrayList<>();
        List<String> literals = new ArrayList<>();
        int text = -1;
        try (JsonParser parser = JsonSyntax.parser(object.line())) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                names.add(parser.currentName());
                JsonToken value = parser.nextToken();
                int start = (int) parser.currentTokenLocation().getCharOffset();
                String token = parser.skipChildren().getText();
                boolean string = value == JsonToken.VALUE_STRING;
                String literal = string || value.isStructStart()
                        ? object.line()
                                .substring(start, (int) parser.currentLocation().getCharOffset())
                        : token;
                text = start == object.start() ? cells.size() : text;
                if (start < object.start() && object.end() <= start + literal.length()) {
                    literal = literal.substring(0, object.start() - start) + "null"
                            + literal.substring(object.end() - start);
                }
                literals.add(literal);
                cells.add(string ? token : value == JsonToken.VALUE_NULL ? "" : literal);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (text < 0) {
            text = names.size();
            names.add("text");
            cells.add(object.text());
            literals.add(JsonObject.quote(object.text()));
        }
        return new TableRow(
                new Header(names, text, ',', "\n", ""), cells, List.of(), literals, "", -1, Optional.of(object));
    }

    /** {@return the total length of the values and their separators} */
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
