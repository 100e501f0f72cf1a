package org.parasift.io.internal.record;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.parasift.io.internal.json.JsonSyntax;

/** Lists the values of a record by name, for the feature columns of a model. */
public final class RecordCells {
    private RecordCells() {}

    /**
     * Returns the cells of a row, or the members of a JSON object. A nested member is named by its path, such as {@code
     * meta.desk}. A null is an empty string, and an array is JSON.
     */
    public static Map<String, String> of(SourceRecord record) {
        Map<String, String> cells = new LinkedHashMap<>();
        if (record instanceof JsonObject object) {
            addMembers("", JsonSyntax.exactTree(object.withKey(object.line())), cells);
        } else if (record instanceof TableRow row) {
            List<String> names = row.header().keys();
            for (int i = 0; i < names.size(); i++) {
                cells.put(names.get(i), row.cell(i));
            }
        }
        return cells;
    }

    private static void addMembers(String prefix, JsonNode object, Map<String, String> cells) {
        for (Map.Entry<String, JsonNode> member : object.properties()) {
            String name = prefix + member.getKey();
            JsonNode value = member.getValue();
            if (value.isObject()) {
                addMembers(name + ".", value, cells);
            } else {
                cells.putIfAbsent(name, value.isNull() ? "" : value.isArray() ? value.toString() : value.asText());
            }
        }
    }
}
