package org.parasift.io.internal.json;

import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;

/** Formats the typed values of a workbook or Parquet file as JSON. */
public final class JsonLiterals {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
            .build();

    private JsonLiterals() {}

    public static String of(JsonNode value) throws IOException {
        return JSON.writeValueAsString(value);
    }

    /** Formats a row as a JSON object on one line. */
    public static String ofRow(List<String> columns, List<JsonNode> values) throws IOException {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        for (int i = 0; i < columns.size(); i++) {
            object.set(columns.get(i), mapAsObject(values.get(i)));
        }
        return of(object);
    }

    /** Converts a map with string keys, which is stored as a list of pairs, so that a text in it can be selected. */
    private static JsonNode mapAsObject(JsonNode value) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        for (JsonNode pair : value) {
            if (pair.size() == 2 && pair.path("key").isTextual() && pair.has("value")) {
                object.set(pair.get("key").asText(), pair.get("value"));
            }
        }
        return value.isArray() && !value.isEmpty() && object.size() == value.size() ? object : value;
    }
}
