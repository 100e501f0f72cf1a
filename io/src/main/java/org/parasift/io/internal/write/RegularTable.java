package org.parasift.io.internal.write;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.record.RowExcerpt;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.spreadsheet.FormulaEscape;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * Formats records of any format as the rows of one table, whose header comes from the first record. A table without a header
 * stays without one, unless it gets columns that have names. Cells that are copied from a CSV or TSV file stay as they
 * are, and all others are {@linkplain FormulaEscape escaped}. Not thread-safe.
 */
final class RegularTable {
    private static final int MAX_COLUMNS = 10_000;

    private final boolean tabs;

    /** The names of the result columns; empty if there are none. */
    private final List<String> resultNames;

    /** Whether to escape formulas in copied cells too. */
    private final boolean safe;

    private TableRow.@Nullable Header header;
    private String headerLine = "";
    private List<String> keys = List.of();
    private char separator = ',';

    /** Whether the input has no header, so that its columns are known only by their numbers. */
    private boolean numbered;

    /** The columns of later records, if the input was scanned beforehand. */
    private final Set<String> expected = new LinkedHashSet<>();

    /** The columns in which those records have their text. */
    private final Set<String> textKeys = new HashSet<>();

    /** Whether any record has a row but no bytes of its own, as those of a workbook or an HTML export do. */
    private boolean hasConverted;

    /** The placeholder rows that wait for the header. */
    private final List<Supplier<String>> earlyPlaceholders = new ArrayList<>();

    /** Creates an empty table that appends the named result columns, or overwrites them if the input has them. */
    RegularTable(boolean tabs, List<String> resultNames, boolean safe) {
        this.tabs = tabs;
        this.resultNames = List.copyOf(resultNames);
        this.safe = safe;
    }

    /** Returns the rows of a record, creating one for an article that has none. A single failed JSON record has none. */
    static List<TableRow> rows(InputDocument document) {
        Origin origin = document.origin();
        if (origin.records().size() == 1 && origin.records().getFirst() instanceof TableRow row) {
            return List.of(row);
        }
        if (document instanceof InputDocument.Text text && origin.records().isEmpty()) {
            return List.of(TableRow.of(new TreeMap<>(
                    Map.of("id", text.ownId(), "text", text.article().text()))));
        }
        boolean isPlaceholder = document instanceof InputDocument.Failed
                && origin.row().isEmpty()
                && origin.paragraphs().isEmpty();
        return isPlaceholder
                ? List.of()
                : origin.records().stream().map(DataRecord::asRow).toList();
    }

    /** Reserves columns for the fields of a record that will be written later. */
    void expect(InputDocument document) {
        hasConverted |= isConverted(document);
        // The paragraph rows of a JSON file need not all have the same members.
        rows(document).stream().map(TableRow::header).distinct().forEach(columns -> {
            List<String> own = columns.keys();
            if (textKeys.size() < MAX_COLUMNS) {
                textKeys.add(own.get(columns.text()));
            }
            for (int i = 0; i < own.size() && expected.size() < MAX_COLUMNS; i++) {
                if (i != columns.text()) {
                    expected.add(own.get(i));
                }
            }
        });
    }

    private static boolean isConverted(InputDocument document) {
        return document instanceof InputDocument.Text text
                && text.origin().format() != Format.TEXT
                && text.origin().row().filter(row -> row.excerpt().isEmpty()).isPresent();
    }

    /**
     * Returns whether the records are restored as rows of this table. Some can be restored in no other form, and the
     * original bytes of others between them would make the table malformed.
     */
    boolean isRestoredAsTable() {
        return hasConverted;
    }

    /** Returns the header line if these are the first rows, and otherwise an empty string. */
    String begin(InputDocument document, List<TableRow> rows) {
        hasConverted |= isConverted(document);
        boolean fromTsv =
                document instanceof InputDocument.Text text && text.origin().format() == Format.TSV;
        return rows.isEmpty() ? "" : begin(rows.getFirst().header(), fromTsv);
    }

    /** Returns the header line on the first call, and an empty string afterwards. */
    String begin(TableRow.Header first, boolean fromTsv) {
        if (header != null) {
            return "";
        }
        List<String> names = new ArrayList<>(first.selectors());
        List<String> own = new ArrayList<>(first.keys());
        // The first text may be a null where later records have an object around their text.
        boolean sharesText = own.stream().filter(textKeys::contains).count() > 1;
        if (expected.contains(own.get(first.text())) && !own.contains("text") && !sharesText) {
            names.set(first.text(), "text");
            own.set(first.text(), "text");
        }
        own.forEach(expected::remove);
        names.addAll(expected);
        List<String> written = IntStream.range(0, names.size())
                .mapToObj(i -> i < first.written().size()
                                && names.get(i).equals(first.names().get(i))
                        ? first.written().get(i)
                        : FormulaEscape.escape(names.get(i)))
                .toList();
        header = new TableRow.Header(
                names, written, first.text(), first.separator(), first.lineEnd(), first.byteOrderMark());
        keys = header.keys();
        separator = tabs ? '\t' : fromTsv ? ',' : first.separator();
        numbered = first.isAbsent() && names.stream().allMatch(name -> name.matches("[0-9]+"));
        StringBuilder lines = new StringBuilder(first.byteOrderMark());
        lines.append(numbered && resultNames.isEmpty() ? "" : format(new ArrayList<>(written), resultNames));
        headerLine = lines.toString();
        earlyPlaceholders.forEach(row -> lines.append(row.get()));
        return lines.toString();
    }

    /** Returns whether neither a row nor a placeholder has been passed. */
    boolean isEmpty() {
        return header == null && earlyPlaceholders.isEmpty();
    }

    /** Returns the header line as it is written, or an empty string if there is none so far. */
    String headerLine() {
        return headerLine;
    }

    /** Formats a record with its original values only, after the header if it is the first. */
    String original(InputDocument document, boolean isFirst) {
        TableRow.Header target = Objects.requireNonNull(header);
        StringBuilder lines = new StringBuilder();
        if (isFirst) {
            lines.append(target.byteOrderMark()).append(numbered ? "" : join(target.written()) + target.lineEnd());
        }
        rows(document).forEach(row -> lines.append(join(cells(row, document))).append(target.lineEnd()));
        return lines.toString();
    }

    /** Formats a row with one value for each result column, replacing its text unless {@code text} is null. */
    String line(TableRow row, @Nullable String text, List<String> results, InputDocument document) {
        List<String> cells = cells(row, document);
        if (text != null) {
            cells.set(textColumn(row), textCell(row, text));
        }
        return format(cells, results);
    }

    /** Returns the cell for a row's new text. Cleaning makes no formula, and does not escape one that the input had. */
    static String textCell(TableRow row, String text) {
        int column = row.header().text();
        String original = cell(row, column);
        if (text.equals(row.cell(column))) {
            return original;
        }
        boolean startsAlike = FormulaEscape.isFormula(original) && text.regionMatches(0, original, 0, 2);
        return startsAlike ? text : FormulaEscape.escape(text);
    }

    private static String cell(TableRow row, int column) {
        return column < row.written().size() ? row.written().get(column) : FormulaEscape.escape(row.cell(column));
    }

    /**
     * Formats a failed record that is not a row, with its id and those of its fields that the table has. Before the first row
     * it returns an empty string, and {@link #begin} writes the record after the header.
     */
    String placeholder(InputDocument failure, List<String> results) {
        if (header == null) {
            earlyPlaceholders.add(() -> placeholder(failure, results));
            return "";
        }
        Map<String, String> fields = new HashMap<>();
        failure.origin().json().map(JsonObject::asRow).ifPresent(row -> {
            for (int i = 0; i < row.cells().size(); i++) {
                fields.putIfAbsent(row.header().names().get(i), row.cell(i));
            }
        });
        idColumn().ifPresent(key -> fields.putIfAbsent(key, failure.ownId()));

        List<String> cells = new ArrayList<>();
        keys.forEach(key -> cells.add(FormulaEscape.escape(fields.getOrDefault(key, ""))));
        return format(cells, results);
    }

    private Optional<String> idColumn() {
        try {
            Map<Field, Integer> found = new FieldNames(Map.of(Field.ID, Field.ID.usual())).find(keys);
            return Optional.ofNullable(found.get(Field.ID)).map(keys::get);
        } catch (MalformedDataException e) {
            return Optional.empty(); // several columns match, and the error message already has the id
        }
    }

    /** Returns a header for placeholders that no row has followed, or empty if none are waiting. */
    Optional<TableRow.Header> headerOfPlaceholders() {
        return header == null && !earlyPlaceholders.isEmpty()
                ? Optional.of(new TableRow.Header(List.of("id", "text"), 1, ',', "\n", ""))
                : Optional.empty();
    }

    private String format(List<String> cells, List<String> results) {
        if (!resultNames.isEmpty()) {
            // A malformed row may be too short or too long; the results still go under their names.
            cells.addAll(Collections.nCopies(Math.max(0, keys.size() - cells.size()), ""));
            int end = keys.size();
            for (int i = 0; i < resultNames.size(); i++) {
                int earlier = keys.indexOf(resultNames.get(i));
                if (earlier < 0) {
                    cells.add(end++, FormulaEscape.escape(results.get(i)));
                } else {
                    cells.set(earlier, FormulaEscape.escape(results.get(i)));
                }
            }
        }
        if (safe) {
            cells.replaceAll(cell -> FormulaEscape.isFormula(cell) ? FormulaEscape.escape(cell) : cell);
        }
        return join(cells) + Objects.requireNonNull(header).lineEnd();
    }

    /** Returns where a row's text goes: to the column of its own name if the row also has this table's text column. */
    private int textColumn(TableRow row) {
        TableRow.Header target = Objects.requireNonNull(header);
        if (row.header().selectors().equals(target.names())) {
            return row.header().text();
        }
        List<String> own = row.header().keys();
        int named = keys.indexOf(own.get(row.header().text()));
        return named >= 0 && own.contains(keys.get(target.text())) ? named : target.text();
    }

    /** Returns a row's cells in the order of this table's columns. */
    private List<String> cells(TableRow row, InputDocument document) {
        TableRow.Header target = Objects.requireNonNull(header);
        if (row.header().selectors().equals(target.names())) {
            List<String> same = new ArrayList<>(row.cells().size() + resultNames.size());
            for (int i = 0; i < row.cells().size(); i++) {
                same.add(cell(row, i));
            }
            return same;
        }
        Map<String, String> values = new LinkedHashMap<>();
        List<String> own = row.header().keys();
        for (int i = 0; i < own.size(); i++) {
            if (i != row.header().text()) {
                values.put(own.get(i), cell(row, i));
            }
        }
        List<String> cells = new ArrayList<>();
        int text = textColumn(row);
        for (String key : keys) {
            String value = cells.size() == text ? cell(row, row.header().text()) : values.remove(key);
            cells.add(value == null ? "" : value);
        }
        if (!values.isEmpty()) {
            String column = "column " + Quoting.quote(values.keySet().iterator().next());
            Phrase remedy = Phrase.of("read from a file instead of a pipe, or use ")
                    .plus(Phrase.of(Setting.OUTPUT_FORMAT, "jsonl"));
            Problem problem =
                    Problem.of(column, "only the columns of the first record").withRemedy(remedy);
            throw InputFiles.invalid(
                    document.origin().file() + ": " + document.id(), new MalformedDataException(0, problem));
        }
        return cells;
    }

    private String join(List<String> cells) {
        StringJoiner quoted = new StringJoiner(String.valueOf(separator));
        for (String cell : cells) {
            quoted.add(RowExcerpt.quote(cell, separator));
        }
        String line = quoted.toString();
        return cells.size() == 1 && line.isBlank() ? '"' + line + '"' : line;
    }
}
