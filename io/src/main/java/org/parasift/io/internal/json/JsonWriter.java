package org.parasift.io.internal.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import java.util.List;

/**
 * Writes JSON: an object on one line, field by field, or a whole tree indented.
 *
 * <pre>
 * new JsonWriter().put("id", "a1").put("start", 90).toString()  =>  {"id": "a1", "start": 90}
 * </pre>
 */
public final class JsonWriter {
    private final StringBuilder json = new StringBuilder("{");

    /** Adds a string. */
    public JsonWriter put(String field, String text) {
        return putJson(field, JsonStrings.quote(text));
    }

    /** Adds an integer. */
    public JsonWriter put(String field, long number) {
        return putJson(field, Long.toString(number));
    }

    /** Adds an array of objects. */
    public JsonWriter put(String field, List<JsonWriter> objects) {
        return putJson(field, objects.toString()); // lists are written as in JSON
    }

    /** Adds a value that is already formatted as JSON. */
    public JsonWriter putJson(String field, String value) {
        json.append(json.length() == 1 ? "\"" : ", \"")
                .append(field)
                .append("\": ")
                .append(value);
        return this;
    }

    @Override
    public String toString() {
        return json + "}";
    }

    /** Pretty-prints a tree or record. Every line ends with a line feed on every platform. */
    public static String indented(Object value) {
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n"));
        try {
            return JsonTrees.mapper().writer(printer).writeValueAsString(value) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("plain values are always JSON", e);
        }
    }
}
