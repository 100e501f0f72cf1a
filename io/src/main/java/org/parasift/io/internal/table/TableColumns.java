package org.parasift.io.internal.table;

import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldBinding;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.field.WrittenText;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;

/** Selects the requested fields from the rows of one table, whether it is delimited text, a sheet or Parquet. */
final class TableColumns {
    static final String REPEATED_HEADER = "skipped a repeated header row";

    private final Map<Field, Integer> columns;
    private final Map<Field, String> names = new EnumMap<>(Field.class);
    private final List<String> header;
    private final RecordOptions options;
    private final Notices notices;
    private final FieldBinding binding;

    /** The text columns that were reported. */
    private final Set<Integer> told = new HashSet<>();

    private final WrittenText texts;

    /**
     * Locates the fields and reports those with an alternative name.
     *
     * @throws MalformedDataException if a required field is missing or a field is ambiguous
     */
    TableColumns(List<String> header, boolean belowTitle, RecordOptions options, Notices notices) {
        this.columns = options.fields().findNeeded(header);
        this.header = header;
        this.options = options;
        this.notices = notices;
        this.binding = FieldBinding.ofColumns(options.fields(), header, columns.getOrDefault(Field.TEXT, -1));
        this.texts = new WrittenText(options, notices);
        if (belowTitle) {
            notices.add("skipped lines above the header", options.name());
        }
        columns.forEach((field, column) -> {
            names.put(field, header.get(column));
            boolean later = field == Field.TEXT && binding.varies();
            if (field != Field.ID
                    && field != Field.ARTICLE
                    && field != Field.PARAGRAPH
                    && field != Field.TEASER
                    && !later) {
                tell(field, column);
            }
        });
    }

    /** Locates the fields of a table without a header by their numbers. */
    static TableColumns numbered(int width, List<List<String>> firstRows, RecordOptions options, Notices notices) {
        options.fields().requireNumbers(width);
        TableRow.Header absent = new TableRow.Header(Collections.nCopies(width, ""), 0, ',', "\n", "");
        if (ColumnNumbers.resemblesHeader(options.fields(), firstRows)) {
            notices.add(
                    "the first row looks like a header, but is read as data (give column names instead of numbers)",
                    options.name());
        }
        return new TableColumns(absent.selectors(), false, options, notices);
    }

    private void tell(Field field, int column) {
        int number = FieldNames.number(options.fields().name(field));
        if (number >= 0 && number != column + 1) {
            notices.add(
                    Problem.of(Phrase.of(field.setting(), String.valueOf(number))
                            .plus(" selects the column with that name in the header")),
                    options.name());
        }
        options.fields().notice(field, header.get(column)).ifPresent(text -> notices.add(text, options.name()));
    }

    /** Returns the column name of each field that the table has. */
    Map<Field, String> names() {
        return names;
    }

    /** Returns the index of the text column, or 0 if there is none. */
    int text() {
        return columns.getOrDefault(Field.TEXT, 0);
    }

    /** Returns the index of the column that holds the text of a row, which is another one if {@link #text()} is empty. */
    int text(IntFunction<String> cells) {
        if (!binding.varies()) {
            return text();
        }
        int column = binding.text(cells);
        if (told.add(column)) {
            tell(Field.TEXT, column);
        }
        return column;
    }

    /** Returns the error of a row that is an error response among the articles of a web service. */
    Optional<Problem> error(int text, IntFunction<String> cells) {
        return binding.error(text, cells);
    }

    /**
     * Reads the fields of a row.
     *
     * @param text the row's text column
     * @param cells returns the value in a column, or null if it is unreadable
     * @param escaped whether {@code \n} in the text stands for a line break
     */
    Map<Field, String> values(int text, IntFunction<@Nullable String> cells, boolean escaped, long line) {
        Map<Field, String> values = new EnumMap<>(Field.class);
        columns.forEach((field, column) -> {
            String cell = cells.apply(field == Field.TEXT ? text : column);
            if (cell != null) {
                values.put(
                        field,
                        field != Field.TEXT ? cell.strip() : escaped ? texts.ofTabs(cell, line) : texts.of(cell, line));
            }
        });
        return values;
    }

    /** Compares the fields of a well-formed row with its other columns; see {@link FieldBinding#check}. */
    void check(Map<Field, String> values, IntFunction<String> cells, long line) {
        binding.check(values, names, cells).ifPresent(warning -> notices.add(warning, options.place(line)));
    }
}
