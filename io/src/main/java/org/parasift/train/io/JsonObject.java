package org.parasift.train.io;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object, and where in it the text stands. What is not asked for is never parsed into values, so it comes out as it
 * went in, to the last digit.
 *
 * @param line the object on one line: as it stands in the file, but for line breaks between its members, which are blanks
 * @param id the value of the id field; null without one
 * @param text the value of the text field
 * @param start offset of the opening quote of that value
 * @param end offset after its closing quote
 * @param before what stands in the file between the record before and this one: blank lines, a byte order mark, a comma
 * @param lineEnd what stands behind the object: {@code ␊}, {@code ␍␊}, or nothing
 * @param breaks offsets in {@code line} where the file has a line feed; -1 less the offset for a carriage return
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
    private static final Pattern HALF_PAIR = Pattern.compile("\\p{Cs}");

    public JsonObject {
        breaks = List.copyOf(breaks);
    }

    /** All members of the object. */
    public JsonNode tree() {
        return JsonFields.tree(line);
    }

    /** The object as it stands in the file, with what stands before and behind it. */
    public String original() {
        return before + withBreaks(line, breaks) + lineEnd;
    }

    /** An object on one line with its line breaks again. */
    public static String withBreaks(String line, Iterable<Integer> breaks) {
        StringBuilder object = new StringBuilder(line);
        breaks.forEach(at -> object.setCharAt(at < 0 ? -1 - at : at, at < 0 ? '\r' : '\n'));
        return object.toString();
    }

    /**
     * The object with one more field.
     *
     * @param newText what stands in the place of the text; empty if that stays
     * @param value of the field, JSON already
     */
    public String with(Optional<String> newText, String field, String value) {
        // An empty text keeps its original form, which may be null.
        String object = newText.filter(other -> !(other.isEmpty() && text.isEmpty()))
                .map(other -> line.substring(0, start) + quote(other) + line.substring(end))
                .orElse(line);
        int brace = object.lastIndexOf('}');
        return object.substring(0, brace) + ", " + quote(field) + ": " + value + object.substring(brace);
    }

    /** Text as a JSON string; half of a surrogate pair, which UTF-8 cannot hold, is escaped. */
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
