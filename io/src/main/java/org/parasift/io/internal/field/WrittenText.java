package org.parasift.io.internal.field;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.parasift.io.internal.json.SerializedValues;
import org.parasift.io.internal.stream.Notices;

/**
 * Converts values to plain text: HTML, lists of paragraphs or blocks in Python or JSON syntax, and escaped line breaks in TSV.
 * Each conversion is reported. Not thread-safe.
 *
 * @param options the file name and the HTML converter
 * @param notices receives the warnings
 */
public record WrittenText(RecordOptions options, Notices notices) {
    /** Excludes the start of a name in a Windows path. */
    private static final Pattern LINE_END = Pattern.compile("(?:\\\\r)?\\\\n(?![\\p{Ll}_])");

    /** Matches a backslash that a writer of escapes would have doubled, as in {@code \data}, {@code \talks} or {@code C:\news}. */
    private static final Pattern LITERAL_BACKSLASH =
            Pattern.compile("\\\\(?:[^ntr]|$|[tr][\\p{Ll}_])|(?U:\\b)[A-Za-z]:\\\\n[\\p{Ll}_]");

    /** Converts a cell or field to plain text; its line is used in warnings. */
    public String of(String value, long line) {
        String text = listed(value);
        if (!text.equals(value)) {
            boolean object = value.stripLeading().startsWith("{");
            notices.add(
                    object ? "read only the text of a serialized object" : "read a list as one paragraph per element",
                    options.place(line));
        }
        String plain = options.markup().apply(text);
        if (!plain.equals(text)) {
            notices.add("HTML converted to text", options.place(line));
        }
        return plain;
    }

    private static String listed(String value) {
        return SerializedValues.parse(value).map(parts -> listed(parts, value)).orElse(value);
    }

    private static String listed(JsonNode parts, String value) {
        if (parts.isArray() && parts.valueStream().allMatch(JsonNode::isTextual)) {
            return parts.valueStream().map(JsonNode::asText).collect(Collectors.joining("\n"));
        }
        String text = JsonParagraphs.ofText(
                parts.has("text") ? parts.get("text") : parts.has("rendered") ? parts.get("rendered") : parts);
        return text.isEmpty() ? value : text;
    }

    /** Returns whether an unquoted TSV value writes its line breaks as escapes. */
    public static boolean hasEscapedLineBreak(String value) {
        return value.contains("\\n") && LINE_END.matcher(value).find();
    }

    /** Returns whether such a value has no other escapes. */
    public static boolean hasLiteralBackslash(String value) {
        return LITERAL_BACKSLASH.matcher(value.replace("\\\\", "/")).find();
    }

    /** Converts an unquoted TSV value. */
    public String ofTabs(String value, long line) {
        if (!hasEscapedLineBreak(value)) {
            return of(value, line);
        }
        notices.add("\\n in a text was read as a line break", options.place(line));
        if (hasLiteralBackslash(value)) {
            return of(LINE_END.matcher(value).replaceAll("\n"), line);
        }
        StringBuilder text = new StringBuilder(value.length());
        for (int i = 0; i < value.length(); i++) {
            char following = value.charAt(i) == '\\' && i + 1 < value.length() ? value.charAt(i + 1) : 0;
            int escaped = "ntr\\".indexOf(following);
            text.append(escaped < 0 ? value.charAt(i) : "\n\t\r\\".charAt(escaped));
            i += escaped < 0 ? 0 : 1;
        }
        return of(text.toString(), line);
    }
}
