package org.parasift.io.internal.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * A JSON value with its position in the source, so that a record can be searched repeatedly after one parse. Numbers and
 * arrays are validated, but converted only on demand. Thread-safe.
 */
public final class ParsedJson {
    private final String source;
    private final JsonToken token;
    private final int start;
    private final int end;
    private final String scalar;
    private final boolean missing;
    private final List<Member> members = new ArrayList<>();
    private volatile @Nullable JsonNode tree;

    public record Member(String name, ParsedJson value) {}

    /**
     * Parses a record. Throws {@link MalformedDataException} if the input is not one JSON object.
     *
     * @param needed selects, by member name, the arrays to convert at once
     */
    public static ParsedJson ofObject(String source, Predicate<String> needed) {
        if (!source.startsWith("{")) {
            throw new MalformedDataException(
                    0, "not a JSON object", "{…} or an array of objects, not " + Quoting.quote(source));
        }
        try (JsonParser parser = JsonSyntax.parser(source)) {
            ParsedJson object = new ParsedJson(source, parser, needed);
            if (parser.nextToken() != null) {
                throw new MalformedDataException(0, "extra text after the JSON object", "one object per line");
            }
            return object;
        } catch (IOException e) {
            throw JsonSyntax.broken(e);
        }
    }

    /** Reads the parser's next value. */
    private ParsedJson(String source, JsonParser parser, Predicate<String> needed) throws IOException {
        this.source = source;
        token = parser.nextToken();
        start = (int) parser.currentTokenLocation().getCharOffset();
        scalar = token.isScalarValue() ? parser.getText() : "";
        missing = token == JsonToken.VALUE_NULL || (token == JsonToken.VALUE_NUMBER_FLOAT && parser.isNaN());
        if (token == JsonToken.START_OBJECT) {
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                members.add(new Member(parser.currentName(), new ParsedJson(source, parser, needed)));
            }
        } else if (token.isNumeric() || (token == JsonToken.START_ARRAY && !needed.test(parser.currentName()))) {
            parser.skipChildren();
        } else {
            tree = JsonTrees.read(parser, () -> JsonTrees.mapper().reader());
        }
        end = token == JsonToken.VALUE_STRING || token.isStructStart()
                ? (int) parser.currentLocation().getCharOffset()
                : start + scalar.length();
    }

    /** Wraps a tree, which has no source. */
    public ParsedJson(JsonNode node) {
        source = "";
        token = node.asToken();
        start = 0;
        end = 0;
        scalar = node.asText();
        missing = node.isNull();
        tree = node;
        node.properties()
                .forEach(member -> members.add(new Member(member.getKey(), new ParsedJson(member.getValue()))));
    }

    /** Returns the text of the whole record. */
    public String source() {
        return source;
    }

    public int start() {
        return start;
    }

    /** Returns the offset after the value. */
    public int end() {
        return end;
    }

    public boolean isObject() {
        return token == JsonToken.START_OBJECT;
    }

    public boolean isArray() {
        return token == JsonToken.START_ARRAY;
    }

    public boolean isString() {
        return token == JsonToken.VALUE_STRING;
    }

    public boolean isNull() {
        return token == JsonToken.VALUE_NULL;
    }

    public boolean isNullOrNaN() {
        return missing;
    }

    /** Returns whether this is a string, number or boolean. */
    public boolean isScalar() {
        return token.isScalarValue() && !isNull();
    }

    /** Returns the value of a string, or another scalar as it is written. */
    public String scalar() {
        return scalar;
    }

    /** Returns the members of an object in order, including those with a repeated name. */
    public List<Member> members() {
        return members;
    }

    /** Returns the names of the {@link #members}. */
    public List<String> names() {
        return members.stream().map(Member::name).toList();
    }

    /** Returns the last member with a name, or null if there is none. */
    @Nullable
    public ParsedJson get(String name) {
        for (int i = members.size() - 1; i >= 0; i--) {
            if (members.get(i).name.equals(name)) {
                return members.get(i).value;
            }
        }
        return null;
    }

    /** Returns the value as a tree, which is the same one on every call. */
    public JsonNode tree() {
        JsonNode known = tree;
        if (known == null) {
            known = isObject() ? object() : isArray() ? array(new LazyElements(this::convert)) : convert();
            tree = known;
        }
        return known;
    }

    private JsonNode convert() {
        return JsonSyntax.tree(source.substring(start, end));
    }

    private static JsonNode array(LazyElements elements) {
        return new ArrayNode(JsonNodeFactory.instance, elements);
    }

    private JsonNode object() {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        for (Member member : members) {
            object.set(member.name, member.value.tree());
        }
        return object;
    }
}
