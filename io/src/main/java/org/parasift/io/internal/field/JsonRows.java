package org.parasift.io.internal.field;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;

/** Examines the members of a JSON object that may hold several records. */
public final class JsonRows {
    private JsonRows() {}

    /** The names of an object's members. */
    public static List<String> names(JsonNode object) {
        return object.properties().stream().map(Map.Entry::getKey).toList();
    }

    private static boolean hasText(JsonNode row, FieldNames names) {
        int index = names.find(Field.TEXT, names(row));
        return index >= 0 && !row.path(names(row).get(index)).path(0).has("title");
    }

    /** Returns whether an object maps several keys to one record each, as {@code {"id1": {"text": …}, "id2": {"text": …}}} does. */
    public static boolean isKeyed(JsonNode object, FieldNames names) {
        return object.size() > 1
                && names.find(Field.TEXT, names(object)) < 0
                && object.valueStream().allMatch(row -> row.isObject() && hasText(row, names));
    }
}
