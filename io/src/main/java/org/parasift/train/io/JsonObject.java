package org.parasift.train.io;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object and the position of its text. Other members are never reformatted, so numbers keep every digit.
 *
 * @param line the object on one line, with line breaks between members replaced by spaces
 * @param id the value of the id field, or null
 * @param text the value of the text field
 * @param start the offset of that value's opening quote
 * @param end the offset after its closing quote
 * @param before the input between the previous record and this one
 * @param lineEnd the line terminator after the object, or an empty string
 * @param breaks the offsets of the original line feeds in {@code line}; a carriage return is stored as {@code -1 -
 *     offset}
 */
public record JsonObject(
        String line,
        @Nullable String id,
        String text,
        int start,
        int end,
        String before,
        String lineEnd,
        List<Integer> breaks) {
    /** A shorter text may be a title too. */
    private static final int LONG_TEXT = 500;

    private static final Pattern HALF_PAIR = Pattern.compile("\\p{Cs}");

    /** Copies the line breaks. */
    public JsonObject {
        breaks = List.copyOf(breaks);
    }

    /** {@return the parsed object} */
    public JsonNode tree() {
        return JsonFields.tree(line);
    }

    /** {@return the parsed object, with null in place of a long text, which is faster than {@link #tree()}} */
    public JsonNode metadata() {
        return end - start < LONG_TEXT
                ? tree()
                : JsonFields.tree(line.substring(0, start) + "null" + line.substring(end));
    }

    /** {@return the object as it appears in the input, including the text before it and its line terminator} */
    public String original() {
        return before + withBreaks(line, breaks) + lineEnd;
    }

    /** Restores the line breaks of a one-line object from offsets as in {@link #breaks()}. */
    public static String withBreaks(String line, Iterable<Integer> breaks) {
        StringBuilder object = new StringBuilder(line);
        breaks.forEach(at -> object.setCharAt(at < 0 ? -1 - at : at, at < 0 ? '\r' : '\n'));
        return object.toString();
    }

    /** Returns the object on one line, with an added field whose value is JSON, and with the new text if given. */
    public String with(Optional<String> newText, String field, String value) {
        // An empty text keeps its original form, which may be null.
        String object = newText.filter(other -> !(other.isEmpty() && text.isEmpty()))
                .map(other -> line.substring(0, start) + quote(other) + line.substring(end))
                .orElse(line);
        int brace = object.lastIndexOf('}');
        return object.substring(0, brace) + ", " + quote(field) + ": " + value + object.substring(brace);
    }

    /** Quotes a text as a JSON string, escaping unpaired surrogates. */
    public static String quote(String text) {
        String json = '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
        for (int i = 0; i < json.length(); i++) {
            if (Character.isSurrogate(json.charAt(i))) {
                return escapeUnpaired(json);
            }
        }
        return json;
    }

    private static String escapeUnpaired(String json) {
        return HALF_PAIR
                .matcher(json)
                .replaceAll(half -> String.format(
                        Locale.ROOT, "\\\\u%04X", (int) half.group().charAt(0)));
    }
}
