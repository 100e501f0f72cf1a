package org.parasift.io.internal.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.function.Supplier;

/**
 * Reads JSON trees. Objects of strings, constants and small integers need no {@link ObjectMapper}, whose creation
 * slows down start-up.
 */
public final class JsonTrees {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private JsonTrees() {}

    private static final class Holder {
        static final ObjectMapper MAPPER = new ObjectMapper();
    }

    /** Returns a mapper with the default settings, which is created on first use. */
    public static ObjectMapper mapper() {
        return Holder.MAPPER;
    }

    /**
     * Reads the value at the parser's current token, or returns a missing node at the end of the input. The parser limits the
     * depth.
     *
     * @param others reads arrays, fractions and large integers
     */
    public static JsonNode read(JsonParser parser, Supplier<ObjectReader> others) throws IOException {
        if (!parser.hasToken(JsonToken.START_OBJECT)) {
            return parser.hasCurrentToken() ? value(parser, others) : NODES.missingNode();
        }
        ObjectNode object = NODES.objectNode();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            object.set(name, read(parser, others));
        }
        return object;
    }

    private static JsonNode value(JsonParser parser, Supplier<ObjectReader> others) throws IOException {
        if (parser.hasToken(JsonToken.VALUE_NUMBER_INT) && parser.getNumberType() == JsonParser.NumberType.INT) {
            return NODES.numberNode(parser.getIntValue());
        }
        return switch (parser.currentToken()) {
            case VALUE_STRING -> NODES.textNode(parser.getText());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            case VALUE_NULL -> NODES.nullNode();
            default -> others.get().readTree(parser);
        };
    }
}
