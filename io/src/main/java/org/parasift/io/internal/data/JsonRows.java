package org.parasift.io.internal.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Splits a JSON object that holds several records, by column as pandas writes tables, or by key.
 *
 * <pre>
 * {"text": {"0": "…", "1": "…"}, "label": {"0": "a", "1": "b"}}      {"text": ["…", "…"], "label": ["a", "b"]}
 * {"columns": ["text", "label"], "data": [["…", "a"], ["…", "b"]]}   {"id1": {"text": "…"}, "id2": {"text": "…"}}
 * </pre>
 */
final class JsonRows {
    private JsonRows() {}

    /** Returns one object per record, or none if the object is not such a table. */
    static List<ObjectNode> of(JsonNode object, FieldNames names) {
        List<String> members = names(object);
        boolean hasText = names.find(Field.TEXT, members) >= 0;
        JsonNode first = object.path(members.isEmpty() ? "" : members.get(0));
        if (hasText && isColumns(object, first)) {
            return byColumn(object, first);
        }
        if (object.path("columns").isArray() && object.path("data").path(0).isArray()) {
            return split(object);
        }
        return hasText ? List.of() : byKey(object, names);
    }

    /** The names of an object's members. */
    static List<String> names(JsonNode object) {
        return object.properties().stream().map(Map.Entry::getKey).toList();
    }

    /** Returns whether all members have the same numeric keys or are arrays of equal length. A single array is a list of paragraphs. */
    private static boolean isColumns(JsonNode object, JsonNode first) {
        List<String> keys = names(first);
        if (!keys.isEmpty() && keys.stream().allMatch(JsonRows::isNumber)) {
            return object.valueStream().allMatch(column -> names(column).equals(keys));
        }
        return object.size() > 1
                && object.valueStream().allMatch(column -> column.isArray() && column.size() == first.size());
    }

    private static boolean isNumber(String key) {
        return !key.isEmpty() && key.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    private static List<ObjectNode> byColumn(JsonNode object, JsonNode first) {
        List<ObjectNode> rows = rows(first.size());
        object.properties().forEach(column -> {
            int row = 0;
            for (JsonNode value : column.getValue()) {
                rows.get(row++).set(column.getKey(), value);
            }
        });
        return rows;
    }

    private static List<ObjectNode> split(JsonNode object) {
        List<ObjectNode> rows = rows(object.path("data").size());
        for (int row = 0; row < rows.size(); row++) {
            int column = 0;
            for (JsonNode value : object.path("data").path(row)) {
                rows.get(row).set(object.path("columns").path(column++).asText(), value);
            }
        }
        return rows;
    }

    private static List<ObjectNode> rows(int count) {
        return Stream.generate(JsonNodeFactory.instance::objectNode)
                .limit(count)
                .toList();
    }

    private static boolean hasText(JsonNode row, FieldNames names) {
        int index = names.find(Field.TEXT, names(row));
        return index >= 0 && !row.path(names(row).get(index)).path(0).has("title");
    }

    /** Returns the members, with non-numeric keys as ids. Returns none if there is only one member or any lacks a text. */
    private static List<ObjectNode> byKey(JsonNode object, FieldNames names) {
        List<ObjectNode> rows = new ArrayList<>();
        for (String key : names(object)) {
            if (!(object.get(key) instanceof ObjectNode row) || !hasText(row, names)) {
                return List.of();
            }
            ObjectNode named = JsonNodeFactory.instance.objectNode();
            if (!isNumber(key) && names.find(Field.ID, names(row)) < 0) {
                named.put(names.name(Field.ID), key);
            }
            rows.add(named.setAll(row));
        }
        return rows.size() > 1 ? rows : List.of();
    }
}
