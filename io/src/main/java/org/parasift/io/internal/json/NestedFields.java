package org.parasift.io.internal.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.parasift.classify.internal.text.site.SiteNames;

/**
 * Collects the nested fields that describe an article: those beside its text, those of the objects around that, and the
 * metadata of each. They get names such as {@code metadata.url} or {@code enclosing.url}. Of equal names, the one nearest to the
 * text counts. A {@code source} object
 * becomes its host or name.
 */
public final class NestedFields {
    /** The prefix of the fields beside a nested text, such as {@code data.url} beside {@code data.content}. */
    public static final String BESIDE_TEXT = "enclosing";

    private static final String METADATA = "metadata";
    private static final String SOURCE = "source";
    private static final Set<String> OBJECTS = Set.of(METADATA, "meta");

    /** The members that identify a source, in order of preference. */
    private static final List<String> SOURCE_MEMBERS = List.of("domain", "url", "href", "name", "title");

    private NestedFields() {}

    /** Returns whether an object with this name describes its record. */
    public static boolean isMetadata(String name) {
        return OBJECTS.contains(name.toLowerCase(Locale.ROOT));
    }

    /** Returns whether a field with this name may describe the origin. */
    public static boolean describesOrigin(String name) {
        return isMetadata(name) || name.equalsIgnoreCase(SOURCE);
    }

    /** Returns whether a name is a path, or that of metadata, which may be a serialized object. */
    public static boolean mayNest(String name) {
        return name.indexOf('.') >= 0 || isMetadata(name);
    }

    /** Returns whether a record certainly has no nested field: no object, no serialized one and no dotted name. */
    public static boolean isFlat(JsonNode record) {
        for (Map.Entry<String, JsonNode> member : record.properties()) {
            String name = member.getKey();
            JsonNode value = member.getValue();
            if (value.isObject()
                    || mayNest(name)
                    || (name.equalsIgnoreCase(SOURCE) && value.asText().indexOf('{') >= 0)) {
                return false;
            }
        }
        return true;
    }

    /** Adds the nested strings of a record; {@code text} has the names that lead to its text. */
    public static void add(JsonNode record, List<String> text, Map<String, String> fields) {
        Deque<JsonNode> around = new ArrayDeque<>();
        JsonNode object = record;
        for (int i = 0; i < text.size() - 1; i++) {
            object = object.path(text.get(i));
            around.push(object);
        }
        for (JsonNode enclosing : around) {
            flatten(BESIDE_TEXT, enclosing, fields);
            addMetadata(enclosing, fields);
        }
        addMetadata(record, fields);
        for (Map.Entry<String, JsonNode> member : record.properties()) {
            if (member.getKey().equalsIgnoreCase(SOURCE)) {
                source(member.getValue()).ifPresent(source -> fields.put(member.getKey(), source));
            }
        }
    }

    /**
     * Adds the nested strings of a table row. Its cells may hold serialized objects, and its columns may be named by their
     * paths, as in {@code data.url} beside the {@code text} column {@code data.content}.
     */
    public static void addRow(Map<String, String> cells, String text, Map<String, String> fields) {
        ObjectNode record = JsonNodeFactory.instance.objectNode();
        cells.forEach((name, cell) -> {
            String[] path = name.split("\\.", -1);
            ObjectNode object = record;
            for (int i = 0; i < path.length - 1; i++) {
                object = object.get(path[i]) instanceof ObjectNode known ? known : object.putObject(path[i]);
            }
            if (!cell.isBlank()) {
                object.putIfAbsent(path[path.length - 1], object.textNode(cell));
            }
        });
        add(record, List.of(text.split("\\.", -1)), fields);
    }

    private static void addMetadata(JsonNode object, Map<String, String> fields) {
        for (Map.Entry<String, JsonNode> member : object.properties()) {
            if (isMetadata(member.getKey())) {
                flatten(member.getKey(), parsed(member.getValue()), fields);
            }
        }
    }

    private static JsonNode parsed(JsonNode value) {
        return value.isTextual() ? SerializedValues.parse(value.asText()).orElse(value) : value;
    }

    private static void flatten(String name, JsonNode value, Map<String, String> fields) {
        if (value.isArray()) { // Parquet stores a map as a list of pairs
            value.forEach(pair -> put(name, pair.path("key").asText(), pair.path("value"), fields));
        } else {
            value.properties().forEach(member -> put(name, member.getKey(), member.getValue(), fields));
        }
    }

    /** A page that repeats a meta tag gets a list of values. */
    private static void put(String object, String name, JsonNode value, Map<String, String> fields) {
        JsonNode first = value.isArray() ? value.path(0) : value;
        String key = object + "." + name;
        if (first.isTextual() && fields.getOrDefault(key, "").isBlank()) {
            fields.put(key, first.asText());
        }
    }

    private static Optional<String> source(JsonNode value) {
        return SOURCE_MEMBERS.stream()
                .map(parsed(value)::path)
                .filter(member -> member.isTextual() && !member.asText().isBlank())
                .findFirst()
                .map(member -> SiteNames.normalize(member.asText()));
    }
}
