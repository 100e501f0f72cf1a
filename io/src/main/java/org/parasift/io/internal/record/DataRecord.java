package org.parasift.io.internal.record;

import java.util.Map;
import java.util.Optional;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.problem.Problem;

/**
 * What every reader returns: a record, and the values of the fields that were chosen in it.
 *
 * @param line the line where it starts, counted from 1
 * @param number its row, array element or line number, counted from 1
 * @param values the requested fields that it has
 * @param problem the reason why it cannot be used
 * @param source all its fields; empty if the format has no others
 */
public record DataRecord(
        long line, long number, Map<Field, String> values, Optional<Problem> problem, Optional<SourceRecord> source) {
    /** Creates a record that has only the requested fields. */
    public DataRecord(long line, long number, Map<Field, String> values, Optional<Problem> problem) {
        this(line, number, values, problem, Optional.empty());
    }

    /** Creates a record with all its fields. */
    public DataRecord(
            long line, long number, Map<Field, String> values, Optional<Problem> problem, SourceRecord source) {
        this(line, number, values, problem, Optional.of(source));
    }

    /** Returns a field's value, or empty if the record lacks it. */
    public Optional<String> value(Field field) {
        return Optional.ofNullable(values.get(field));
    }

    /** Returns a field's value, or an empty string if the record lacks it. */
    public String text(Field field) {
        return values.getOrDefault(field, "");
    }

    /** Returns all fields as the cells of a row. */
    public Optional<TableRow> row() {
        return source.map(DataRecord::asRow);
    }

    /** Returns all fields of any record as the cells of a row. */
    public static TableRow asRow(SourceRecord source) {
        return source instanceof JsonRecord json ? json.asRow() : (TableRow) source;
    }

    /** Returns the object, if the record is JSON. */
    public Optional<JsonObject> json() {
        return source.filter(JsonObject.class::isInstance).map(JsonObject.class::cast);
    }

    /** Estimates the number of chars that the record holds. */
    public long size() {
        return source.isPresent() ? source.get().size() : text(Field.TEXT).length();
    }
}
