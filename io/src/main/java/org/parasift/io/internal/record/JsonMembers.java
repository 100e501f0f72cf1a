package org.parasift.io.internal.record;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.JsonParagraphs;
import org.parasift.io.internal.field.JsonRows;
import org.parasift.io.internal.field.TextField;
import org.parasift.io.internal.json.JsonSyntax;

/** Gives all members of JSON records as values by path, such as {@code meta.topic}. */
public final class JsonMembers {
    private static final int MAX_DEPTH = 4;

    private JsonMembers() {}

    /** Returns the records in an object without a known text: a table of pandas, records by key, or a wrapped list. */
    public static Stream<? extends JsonNode> recordsIn(JsonNode object) {
        if (JsonRows.names(object).stream()
                .anyMatch(name -> TextField.isName(name) && !object.path(name).isContainerNode())) {
            return Stream.of(object); // its text is only null or a number
        }
        String anyColumn = JsonRows.names(object).stream().findFirst().orElse("");
        Optional<JsonTable> table =
                JsonTable.of(object.toString(), object, new FieldNames(Map.of(Field.TEXT, anyColumn)));
        if (table.isPresent()) {
            return table.get().rows().stream().map(JsonSyntax::tree);
        }
        if (object.valueStream().allMatch(JsonNode::isObject)) {
            return object.valueStream();
        }
        return object.valueStream()
                .filter(member -> member.path(0).isObject())
                .max(Comparator.comparingInt(JsonNode::size))
                .map(JsonNode::valueStream)
                .orElseGet(() -> Stream.of(object));
    }

    /** Returns the values of a record by path. A text in parts is joined. */
    public static Map<String, String> values(JsonNode record) {
        Map<String, String> values = new LinkedHashMap<>();
        add(record, "", 1, values);
        return values;
    }

    private static void add(JsonNode object, String prefix, int depth, Map<String, String> values) {
        for (Map.Entry<String, JsonNode> member : object.properties()) {
            String path = prefix + member.getKey();
            JsonNode value = member.getValue();
            String joined = TextField.isKnown(member.getKey()) ? JsonParagraphs.of(member.getKey(), value) : "";
            if (!joined.isEmpty()) {
                values.put(path, joined);
            } else if (!value.isObject() || isScores(value)) {
                values.put(path, value.isContainerNode() ? value.toString() : value.asText(""));
            }
            if (value.isObject() && depth < MAX_DEPTH) {
                add(value, path + ".", depth + 1, values);
            }
        }
    }

    private static boolean isScores(JsonNode object) {
        return object.size() > 1
                && object.valueStream()
                        .allMatch(score -> score.isBoolean() || (score.isNumber() && score.asDouble() <= 1));
    }
}
