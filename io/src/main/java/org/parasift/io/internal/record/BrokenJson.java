package org.parasift.io.internal.record;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.parasift.io.internal.json.JsonSpan;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.TextDecoder;

/**
 * A part of a JSON file that could not be parsed as an object.
 *
 * @param excerpt its place in the file, with an empty body
 * @param unparsed its bytes as ISO 8859-1, because they may be invalid UTF-8
 * @param isComplete whether they are all there
 * @param endsArray whether the rest of its array is missing or unread
 */
public record BrokenJson(JsonExcerpt excerpt, String unparsed, boolean isComplete, boolean endsArray)
        implements JsonRecord {
    /** Returns the part if it is valid JSON of another type, such as a null among the elements of an array. */
    public Optional<String> value() {
        byte[] bytes = unparsed.getBytes(StandardCharsets.ISO_8859_1);
        String value = new String(bytes, StandardCharsets.UTF_8);
        try {
            boolean isValid = !endsArray
                    && TextDecoder.isText(bytes)
                    && JsonSpan.childrenOf("[" + value + "]").size() == 1;
            return isValid ? Optional.of(value) : Optional.empty();
        } catch (MalformedDataException e) {
            return Optional.empty();
        }
    }

    @Override
    public TableRow asRow() {
        return TableRow.of(Map.of("text", ""));
    }

    @Override
    public String text() {
        return "";
    }

    @Override
    public byte[] bytes(Charset charset) {
        byte[] all = (latin(excerpt.before()) + unparsed + latin(excerpt.lineEnd() + excerpt.tail()))
                .getBytes(StandardCharsets.ISO_8859_1);
        return charset.equals(StandardCharsets.UTF_8) ? all : new String(all, StandardCharsets.UTF_8).getBytes(charset);
    }

    private static String latin(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    @Override
    public long size() {
        return (long) excerpt.before().length() + unparsed.length();
    }

    @Override
    public BrokenJson in(JsonExcerpt other) {
        return new BrokenJson(other, unparsed, isComplete, endsArray);
    }
}
