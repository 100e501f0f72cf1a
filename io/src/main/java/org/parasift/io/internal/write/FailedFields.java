package org.parasift.io.internal.write;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.parasift.io.internal.document.InputDocument;

/** Recovers the fields of a record that could not be processed, such as a JSON object without a text. */
final class FailedFields {
    private static final ObjectMapper JSON = new ObjectMapper();

    private FailedFields() {}

    /** Returns the fields as the cells of a table, by name. */
    static Map<String, String> cells(InputDocument.Failed failure) {
        Map<String, String> cells = new HashMap<>();
        for (Map.Entry<String, JsonNode> field : of(failure).properties()) {
            JsonNode value = field.getValue();
            cells.put(field.getKey(), value.isContainerNode() ? value.toString() : value.asText(""));
        }
        return cells;
    }

    /** Formats the fields and the error as a line of JSON. */
    static String json(InputDocument.Failed failure) {
        ObjectNode fields = of(failure);
        fields.putIfAbsent("id", fields.textNode(failure.id()));
        fields.putObject(EarlierResult.MEMBER)
                .put("id", failure.id())
                .put("status", "error")
                .put("reason", failure.reason());
        return fields + "\n";
    }

    private static ObjectNode of(InputDocument.Failed failure) {
        String source = failure.rows().isEmpty()
                ? new String(Base64.getDecoder().decode(failure.source()), StandardCharsets.UTF_8)
                : JsonRecords.of(failure.rows().get(0));
        try {
            // The source starts with the text between the records, such as a comma.
            if (JSON.readTree(source.substring(Math.max(0, source.indexOf('{')))) instanceof ObjectNode object) {
                return object;
            }
            return JSON.createObjectNode();
        } catch (JsonProcessingException e) {
            return JSON.createObjectNode(); // the failure's own reason already says that it is malformed
        }
    }
}
