package org.parasift.io.internal.field;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.parasift.io.internal.json.JsonLiterals;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;

/**
 * Finds the text of Parquet rows if it lies in a struct, list or map. Such rows are searched as JSON objects are, both by
 * the command line and on Spark. Not thread-safe.
 */
public final class NestedText {
    private final JsonFields fields;
    private List<String> path = List.of();

    /**
     * What a row contains.
     *
     * @param id the id, if the row has one
     * @param text the text, which is empty if there is an error
     * @param error why the row has no text
     */
    public record Found(Optional<String> id, String text, Optional<Problem> error) {}

    /** Prepares to search the rows of one table. */
    public NestedText(RecordOptions options) {
        this.fields = new JsonFields(options, new Notices());
    }

    /**
     * Returns whether the text of a table is nested.
     *
     * @param columns the names of the top-level columns
     * @param paths the path of each value that lies inside a struct, list or map
     */
    public static boolean isIn(FieldNames fields, List<String> columns, List<List<String>> paths) {
        int column = paths.isEmpty() ? -1 : fields.find(Field.TEXT, columns);
        if (column >= 0 && paths.stream().anyMatch(path -> path.getFirst().equals(columns.get(column)))) {
            return true;
        }
        if (!paths.isEmpty() && !fields.isNamed(Field.TEXT) && mayBeChosen(columns, paths)) {
            return true;
        }
        return (column < 0 || !fields.isTextName(columns.get(column)))
                && paths.stream()
                        .anyMatch(path -> fields.name(Field.TEXT).startsWith(path.getFirst() + ".")
                                || path.stream().anyMatch(fields::isTextName));
    }

    private static boolean mayBeChosen(List<String> columns, List<List<String>> nested) {
        List<List<String>> all = new ArrayList<>(nested);
        columns.forEach(column -> all.add(List.of(column)));
        try {
            // A guess is not worth reading the rows as JSON.
            return new TextField(all)
                    .choices().stream()
                            .anyMatch(i -> i < nested.size() && TextField.isName(TextField.telling(nested.get(i))));
        } catch (MalformedDataException several) {
            return true; // each row decides
        }
    }

    /** {@return the names that lead to the text that {@link #find} last found, unless that is the requested column} */
    public List<String> path() {
        return path;
    }

    /** Searches a row, which has one value per column. A map is a list of objects with a key and a value. */
    public Found find(List<String> columns, List<JsonNode> values) {
        try {
            String object = JsonLiterals.ofRow(columns, values);
            JsonFields.Found located = fields.find(object);
            path = fields.otherPath(located);
            JsonFields.Found found = located.text() == null ? fields.blank(located) : located;
            Optional<String> id = Optional.ofNullable(found.id()).filter(own -> !own.isBlank());
            return found.text() == null
                    ? new Found(id, "", Optional.of(fields.failure(found)))
                    : new Found(id, found.text(), Optional.empty());
        } catch (MalformedDataException e) {
            return new Found(Optional.empty(), "", Optional.of(e.problem()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
