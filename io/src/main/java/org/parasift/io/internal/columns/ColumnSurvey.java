package org.parasift.io.internal.columns;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.parasift.train.io.DataReader;
import org.parasift.train.io.DataRecord;
import org.parasift.train.io.Field;
import org.parasift.train.io.FieldNames;
import org.parasift.train.io.MalformedDataException;
import org.parasift.train.io.TableRow;

/** The columns of a table, or the fields of JSON records, with statistics of their values. */
public final class ColumnSurvey {
    private static final int MAX_COLUMNS = 2000;

    /** Limits of the sample in which the header is sought. */
    private static final int SAMPLE_ROWS = 500;

    private static final int SAMPLE_CHARS = 1 << 21;

    private final Map<String, ColumnProfile> columns = new LinkedHashMap<>();
    private boolean hasHeader = true;
    private char separator;
    private long rows;

    private ColumnSurvey() {}

    /** Reads a whole file, which may be sorted by its labels. There are no columns if it is neither a table nor plain JSON. */
    public static ColumnSurvey of(TableSource source) {
        Map<Field, String> labelled = Map.of(Field.TEXT, Field.TEXT.usual(), Field.LABEL, Field.LABEL.usual());
        ColumnSurvey survey = new ColumnSurvey();
        boolean isTable = source.read(labelled, reader -> {
                    reader.readMembers(survey::add);
                    return reader.header().isPresent();
                })
                .orElse(true);
        return isTable ? ofTable(source, Long.MAX_VALUE) : survey;
    }

    /** Reads only the first rows of a table. */
    public static ColumnSurvey ofFirstRows(TableSource source) {
        return ofTable(source, SAMPLE_ROWS);
    }

    private static ColumnSurvey ofTable(TableSource source, long limit) {
        ColumnSurvey survey = new ColumnSurvey();
        // A column number makes the readers return every row. Asking for the first column may leave the rows unsplit.
        for (String number : List.of("2", "1")) {
            Optional<String> anyColumn = source.read(
                    Map.of(Field.TEXT, number), reader -> anyName(reader).orElse(number));
            if (anyColumn.isPresent()) {
                return source.read(Map.of(Field.TEXT, anyColumn.get()), reader -> survey.addRows(reader, limit))
                        .orElse(survey);
            }
        }
        return survey;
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
        String sheet = "";
        long chars = 0;
        while (longest.size() < SAMPLE_ROWS && chars < SAMPLE_CHARS && next(reader) != null) {
            if (!sheet.equals(reader.place(0))) {
                sheet = reader.place(0);
                current = new ArrayList<>();
            }
            TableRow row = reader.row().orElseThrow();
            current.add(row.cells());
            chars += row.size();
            longest = current.size() > longest.size() ? current : longest;
        }
        return longest;
    }

    private ColumnSurvey addRows(DataReader reader, long limit) throws IOException {
        if (reader.header().isEmpty()) {
            return this;
        }
        hasHeader = !reader.header().get().isAbsent();
        separator = reader.header().get().separator();
        for (DataRecord record = next(reader); record != null && rows < limit; record = next(reader)) {
            if (record.wrong().isEmpty()) {
                add(values(reader.row().orElseThrow()));
            }
        }
        return this;
    }

    /** Ends at the place from which a file cannot be read, because the rows before it still show the columns. */
    private static @Nullable DataRecord next(DataReader reader) throws IOException {
        try {
            return reader.next();
        } catch (MalformedDataException e) {
            return null;
        }
    }

    /** A column whose name is blank or repeated is selected by its position. */
    private static Map<String, String> values(TableRow row) {
        List<String> names = row.header().names().stream().map(String::strip).toList();
        Map<String, Long> uses = names.stream().collect(Collectors.groupingBy(name -> name, Collectors.counting()));
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            boolean selects = !name.isEmpty() && uses.getOrDefault(name, 0L) == 1;
            values.put(selects ? name : Integer.toString(i + 1), row.cell(i));
        }
        return values;
    }

    private void add(Map<String, String> row) {
        rows++;
        row.forEach((name, value) -> {
            if (columns.size() < MAX_COLUMNS || columns.containsKey(name)) {
                columns.computeIfAbsent(name, ColumnProfile::new).add(value);
            }
        });
    }

    /** Returns the columns in the order of the file. */
    public List<ColumnProfile> columns() {
        return List.copyOf(columns.values());
    }

    /** Returns the column with exactly this name, or else the only one that differs in case and punctuation. */
    public Optional<ColumnProfile> column(String name) {
        List<ColumnProfile> alike = columns.values().stream()
                .filter(column -> FieldNames.plain(column.name()).equals(FieldNames.plain(name)))
                .toList();
        return alike.size() == 1 ? Optional.of(alike.get(0)) : Optional.ofNullable(columns.get(name));
    }

    /** Returns false if the columns have only numbers. */
    public boolean hasHeader() {
        return hasHeader;
    }

    public boolean isTabSeparated() {
        return separator == '\t';
    }

    /** Returns the columns that can be the text, the most likely first. */
    public List<ColumnProfile> textCandidates() {
        return ColumnCandidates.texts(columns(), rows);
    }

    /** Returns the columns that can be the label, the most likely first. */
    public List<ColumnProfile> labelCandidates() {
        return ColumnCandidates.labels(columns(), rows);
    }
}
