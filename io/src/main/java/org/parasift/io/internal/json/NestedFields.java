package org.parasift.io.internal.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.parasift.classify.internal.text.SiteNames;

/**
 * Flattens the objects in which crawlers and feed readers describe an article's origin. The strings in its metadata get names
 * such as {@code metadata.url}, as in a table that pandas has flattened. A {@code source} object becomes its host or name.
 */
public final class NestedFields {
    private static final Set<String> OBJECTS = Set.of("metadata", "meta", "source");

    /** The members that identify a source, in order of preference. */
    private static final List<String> SOURCE_MEMBERS = List.of("domain", "url", "href", "name", "title");

    /** The fields by which a wrapper is recognized as the article itself. */
    private static final Set<String> TEXTS =
            Set.of("text", "content", "markdown", "html", "page_content", "pageContent");

    private NestedFields() {}

    /** Returns whether a field with this name may describe the origin. */
    public static boolean describesOrigin(String name) {
        return OBJECTS.contains(name.toLowerCase(Locale.ROOT));
    }

    /** Adds the nested strings of a record's field, also from inside a wrapper such as {@code data}. */
    public static void add(String name, JsonNode value, Map<String, String> fields) {
        if (describesOrigin(name)) {
            flatten(name, value, fields);
        } else if (TEXTS.stream().anyMatch(value::has)) {
            flatten("metadata", value.path("metadata"), fields);
        }
    }

    /** Adds the nested strings of a table cell that holds a serialized object. */
    public static void add(String name, String cell, Map<String, String> fields) {
        if (describesOrigin(name)) {
            SerializedValues.parse(cell).ifPresent(value -> flatten(name, value, fields));
        }
    }

    private static void flatten(String name, JsonNode value, Map<String, String> fields) {
        if (name.equalsIgnoreCase("source")) {
            SOURCE_MEMBERS.stream()
                    .map(value::path)
                    .filter(member -> member.isTextual() && !member.asText().isBlank())
                    .findFirst()
                    .ifPresent(member -> fields.put(name, SiteNames.normalize(member.asText())));
        } else if (value.isArray()) { // Parquet stores a map as a list of pairs
            value.forEach(pair -> put(name, pair.path("key").asText(), pair.path("value"), fields));
        } else {
            value.properties().forEach(member -> put(name, member.getKey(), member.getValue(), fields));
        }
    }

    private static void put(String object, String name, JsonNode value, Map<String, String> fields) {
        if (value.isTextual()) {
            fields.putIfAbsent(object + "." + name, value.asText());
        }
    }
}
