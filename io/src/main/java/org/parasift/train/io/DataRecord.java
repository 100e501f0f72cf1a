package org.parasift.train.io;

import java.util.Map;
import java.util.Optional;

/**
 * One record of data: a row of a table or a JSON object.
 *
 * @param line where it begins, counted from 1
 * @param number that names the record in its file, from 1: of the row, the element of an array, or the line
 * @param values of the wanted fields that the record has
 * @param wrong why it cannot be used, in words that follow the file and line; empty if it can
 * @param json the object, if it is one
 * @param source the bytes of a line that is no record, in Base64; empty else
 */
public record DataRecord(
        long line, long number, Map<Field, String> values, String wrong, Optional<JsonObject> json, String source) {
    /** The value of a field. */
    public Optional<String> value(Field field) {
        return Optional.ofNullable(values.get(field));
    }

    /** The value of a field; empty text if the record lacks it. */
    public String text(Field field) {
        return values.getOrDefault(field, "");
    }
}
