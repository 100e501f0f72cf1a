package org.parasift.train.io;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Selects the requested fields from the rows of one table, whether it is delimited text, a sheet or Parquet. */
final class TableColumns {
    static final String REPEATED_HEADER = "skipped a repeated header row";

    private final Map<Field, Integer> columns;
    private final Map<Field, String> names = new EnumMap<>(Field.class);
    private final Map<String, Integer> watched = new LinkedHashMap<>();
    private final WrittenText texts;
    private final UnusedFields unused;

    /**
     * Locates the fields and reports those with an alternative name.
     *
     * @throws MalformedDataException if a required field is missing or a field is ambiguous
     */
    TableColumns(List<String> header, boolean belowTitle, RecordOptions options, Notices notices) {
        this.columns = options.fields().findNeeded(header);
        this.texts = new WrittenText(options, notices);
        this.unused = new UnusedFields(options, notices);
        if (belowTitle) {
            notices.add("skipped lines above the header", options.name());
        }
        columns.forEach((field, column) -> {
            names.put(field, header.get(column));
            if (field != Field.ID && field != Field.ARTICLE && field != Field.PARAGRAPH) {
                options.fields().notice(field, header.get(column)).ifPresent(text -> notices.add(text, options.name()));
            }
        });
        for (int i = 0; i < header.size(); i++) {
            if (!columns.containsValue(i) && unused.matters(header.get(i))) {
                watched.putIfAbsent(header.get(i), i);
            }
        }
    }

    /** Returns the column name of each field that the table has. */
    Map<Field, String> names() {
        return names;
    }

    /** Returns the index of the text column, or 0 if there is none. */
    int text() {
        return columns.getOrDefault(Field.TEXT, 0);
    }

    /**
     * Reads the fields of a row.
     *
     * @param cells returns the value in a column, or null if it is unreadable
     * @param escaped whether {@code \n} in the text stands for a line break
     */
    Map<Field, String> values(IntFunction<@Nullable String> cells, boolean escaped, long line) {
        Map<Field, String> values = new EnumMap<>(Field.class);
        columns.forEach((field, column) -> {
            String cell = cells.apply(column);
            if (cell != null) {
                values.put(
                        field,
                        field != Field.TEXT ? cell.strip() : escaped ? texts.ofTabs(cell, line) : texts.of(cell, line));
            }
        });
        return values;
    }

    /** Compares the fields of a well-formed row with its other columns; see {@link UnusedFields}. */
    void check(Map<Field, String> values, IntFunction<String> cells, long line) {
        unused.check(
                values, names, watched.keySet(), name -> cells.apply(Objects.requireNonNull(watched.get(name))), line);
    }
}
