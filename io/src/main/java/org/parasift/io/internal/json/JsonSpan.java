package org.parasift.io.internal.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The place of a member or array element in the source of its container.
 *
 * @param name the member's name; empty for an element
 * @param start the offset of its key, or of an element's value
 * @param valueStart the offset of its value
 * @param end the offset after its value
 */
public record JsonSpan(String name, int start, int valueStart, int end) {
    /** Locates the members of an object, or the elements of an array. */
    public static List<JsonSpan> childrenOf(String container) {
        List<JsonSpan> children = new ArrayList<>();
        try (JsonParser parser = JsonSyntax.parser(container)) {
            parser.nextToken();
            while (!parser.nextToken().isStructEnd()) {
                int start = tokenStart(parser);
                String name = "";
                if (parser.hasToken(JsonToken.FIELD_NAME)) {
                    name = parser.currentName();
                    parser.nextToken();
                }
                children.add(of(parser, name, start));
            }
        } catch (IOException e) {
            throw JsonSyntax.broken(e);
        }
        return children;
    }

    /** Locates the strings in a value, except for keys, in order. */
    public static List<JsonSpan> stringsOf(String value) {
        List<JsonSpan> strings = new ArrayList<>();
        try (JsonParser parser = JsonSyntax.parser(value)) {
            while (parser.nextToken() != null) {
                if (parser.hasToken(JsonToken.VALUE_STRING)) {
                    strings.add(of(parser, "", tokenStart(parser)));
                }
            }
        } catch (IOException e) {
            throw JsonSyntax.broken(e);
        }
        return strings;
    }

    /** Consumes the value at the parser's current token. */
    private static JsonSpan of(JsonParser parser, String name, int start) throws IOException {
        int valueStart = tokenStart(parser);
        if (!parser.hasToken(JsonToken.VALUE_STRING) && parser.currentToken().isScalarValue()) {
            return new JsonSpan(name, start, valueStart, valueStart + parser.getTextLength());
        }
        parser.skipChildren().finishToken();
        return new JsonSpan(
                name, start, valueStart, (int) parser.currentLocation().getCharOffset());
    }

    private static int tokenStart(JsonParser parser) {
        return (int) parser.currentTokenLocation().getCharOffset();
    }

    /** Returns the value as it is written. */
    public String valueIn(String container) {
        return container.substring(valueStart, end);
    }
}
