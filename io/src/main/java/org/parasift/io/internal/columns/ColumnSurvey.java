package org.parasift.io.internal.columns;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.JsonMembers;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.stream.MalformedDataException;

/** Samples the records of any format as values by path, and keeps the statistics of each path as a column. */
final class ColumnSurvey {
    private static final int MAX_COLUMNS = 2000;

    private static final int SAMPLE_ROWS = 500;

    /** The number of columns that a note names. */
    private static final int NAMED_COLUMNS = 5;

    private final Map<String, ColumnProfile> columns = new LinkedHashMap<>();
    private final List<Map<String, String>> firstRows = new ArrayList<>();
    private Optional<TableRow.Header> layout = Optional.empty();

    /** The header of the last row, which may change with the sheet, and the names that select its columns. */
    private List<String> header = List.of();

    private List<String> selectors = List.of();
    private long rows;
    private long chars;

    private ColumnSurvey() {}

    /** Reads records until there are enough. There are no columns if the file lacks a requested one. */
    static ColumnSurvey of(TableSource source, Map<Field, String> requested, Predicate<ColumnSurvey> isEnough) {
        ColumnSurvey survey = new ColumnSurvey();
        return source.read(requested, reader -> survey.addRecords(reader, isEnough))
                .orElse(survey);
    }

    /** Reads a file whose columns are unknown. */
    static ColumnSurvey ofAnyColumns(TableSource source, Predicate<ColumnSurvey> isEnough) {
        ColumnSurvey usual =
                of(source, Map.of(Field.TEXT, Field.TEXT.usual(), Field.LABEL, Field.LABEL.usual()), isEnough);
        // A column number makes the readers return every row. Asking for the first column may leave the rows unsplit.
        for (String number : usual.rows > 0 ? List.<String>of() : List.of("2", "1")) {
            Optional<String> anyColumn = source.read(
                    Map.of(Field.TEXT, number), reader -> anyName(reader).orElse(number));
            if (anyColumn.isPresent()) {
                return of(source, Map.of(Field.TEXT, anyColumn.get()), isEnough);
            }
        }
        return usual;
    }

    /** Returns a name by which a reader finds the header that it has taken for data. */
    private static Optional<String> anyName(DataReader reader) throws IOException {
        if (reader.header().filter(TableRow.Header::isAbsent).isEmpty()) {
            return Optional.empty();
        }
        return HeaderRow.in(sample(reader))
                .flatMap(names -> names.stream()
                        .filter(name -> ColumnProfile.words(name) > 0 && Collections.frequency(names, name) == 1)
                        .max(Comparator.comparingInt(String::length)));
    }

    /** Returns the first rows. Of a workbook, which may begin with a codebook, it returns those of the longest sheet. */
    private static List<List<String>> sample(DataReader reader) throws IOException {
        List<List<String>> longest = List.of();
        List<List<String>> current = new ArrayList<>();
        Phrase sheet = Phrase.none();
        long chars = 0;
        for (DataRecord record = TableSource.next(reader);
                record != null && longest.size() < SAMPLE_ROWS && chars < 2 * TableSource.HEAD;
                record = TableSource.next(reader)) {
            if (!sheet.equals(reader.place(0))) {
                sheet = reader.place(0);
                current = new ArrayList<>();
            }
            TableRow row = record.row().orElseThrow();
            current.add(row.cells());
            chars += row.size();
            longest = current.size() > longest.size() ? current : longest;
        }
        return longest;
    }

    private ColumnSurvey addRecords(DataReader reader, Predicate<ColumnSurvey> isEnough) throws IOException {
        layout = reader.header();
        long count = 0;
        DataRecord record = TableSource.next(reader);
        while (record != null) {
            // The reader unwraps only records with a text that it knows, so the only object of a file may be a wrapper.
            boolean mayWrap = count++ == 0
                    && record.json().isPresent()
                    && record.value(Field.TEXT).isEmpty();
            DataRecord second = mayWrap ? TableSource.next(reader) : null;
            boolean isWellFormed = record.problem().isEmpty() && layout.isPresent();
            switch (record.source().orElse(null)) {
                case JsonObject object
                when mayWrap && second == null ->
                    JsonMembers.recordsIn(object.tree())
                            .map(JsonMembers::values)
                            .forEach(this::add);
                case JsonObject object -> add(JsonMembers.values(object.tree()));
                case TableRow row when isWellFormed -> add(values(row));
                case null, default -> {} // the run reports a record that cannot be read
            }
            boolean isDone = rows > 0 ? isEnough.test(this) : count >= SAMPLE_ROWS;
            record = isDone ? null : mayWrap ? second : TableSource.next(reader);
        }
        return this;
    }

    /** A column whose name is blank or repeated is selected by its position. */
    private Map<String, String> values(TableRow row) {
        if (!header.equals(row.header().names())) {
            header = row.header().names();
            Map<String, Long> uses =
                    header.stream().collect(Collectors.groupingBy(String::strip, Collectors.counting()));
            selectors = new ArrayList<>();
            for (String name : header) {
                boolean selects = !name.isBlank() && uses.getOrDefault(name.strip(), 0L) == 1;
                selectors.add(selects ? name.strip() : Integer.toString(selectors.size() + 1));
            }
        }
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i < selectors.size(); i++) {
            values.put(selectors.get(i), row.cell(i));
        }
        return values;
    }

    private void add(Map<String, String> row) {
        if (rows++ < SAMPLE_ROWS && chars < TableSource.HEAD) {
            firstRows.add(row);
        }
        row.forEach((name, value) -> {
            chars += value.length();
            if (columns.size() < MAX_COLUMNS || columns.containsKey(name)) {
                columns.computeIfAbsent(name, ColumnProfile::new).add(value);
            }
        });
    }

    /** Returns the columns in the order of the file. */
    List<ColumnProfile> columns() {
        return List.copyOf(columns.values());
    }

    /** Returns the column with exactly this name, or else the only one that differs in case and punctuation. */
    Optional<ColumnProfile> column(String name) {
        List<ColumnProfile> alike = columns.values().stream()
                .filter(column -> FieldNames.plain(column.name()).equals(FieldNames.plain(name)))
                .toList();
        return alike.size() == 1 ? Optional.of(alike.getFirst()) : Optional.ofNullable(columns.get(name));
    }

    /** Returns the column in which the readers find a field, if it is requested and its name is not ambiguous. */
    Optional<ColumnProfile> find(Field field, Map<Field, String> requested) {
        List<String> names = List.copyOf(columns.keySet());
        try {
            return Optional.ofNullable(new FieldNames(requested).find(names).get(field))
                    .map(index -> columns.get(names.get(index)));
        } catch (MalformedDataException ambiguous) {
            return Optional.empty();
        }
    }

    long rows() {
        return rows;
    }

    /** Returns whether there are as many rows as decide for unlabelled input: 500, or those of the first megabyte. */
    boolean isFullSample() {
        return rows >= SAMPLE_ROWS || chars >= TableSource.HEAD;
    }

    /** Returns the fraction of the first rows in which the stripped values of two columns pass a test. Rows without either do not count. */
    double fraction(ColumnProfile one, ColumnProfile other, BiPredicate<String, String> test) {
        int compared = 0;
        int passed = 0;
        for (Map<String, String> row : firstRows) {
            String first = row.getOrDefault(one.name(), "").strip();
            String second = row.getOrDefault(other.name(), "").strip();
            if (!first.isEmpty() || !second.isEmpty()) {
                compared++;
                passed += test.test(first, second) ? 1 : 0;
            }
        }
        return (double) passed / Math.max(1, compared);
    }

    /** Lists some columns as alternatives in a message. */
    static String names(List<ColumnProfile> columns) {
        int more = columns.size() - NAMED_COLUMNS;
        return columns.stream()
                .limit(NAMED_COLUMNS)
                .map(column -> Quoting.quote(column.name()))
                .collect(Collectors.joining(" or ", "", more > 0 ? " or " + more + " more" : ""));
    }

    /** Returns false if the columns have only numbers. */
    boolean hasHeader() {
        return layout.filter(TableRow.Header::isAbsent).isEmpty();
    }

    boolean isTabSeparated() {
        return layout.filter(first -> first.separator() == '\t').isPresent();
    }

    /** Returns the columns that can be the text, the most likely first. */
    List<ColumnProfile> textCandidates() {
        return ColumnCandidates.texts(columns(), rows);
    }

    /** Returns the columns that can be the label, the most likely first. */
    List<ColumnProfile> labelCandidates() {
        return ColumnCandidates.labels(columns(), rows);
    }
}
