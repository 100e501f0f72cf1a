package org.parasift.io.internal.log;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import org.parasift.io.internal.json.JsonSyntax;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * Rebuilds an original from its cleaned text and the spans of its {@link RemovedRecord}.
 *
 * <p>The logs of releases up to 2.0.0 rebuild JSON and tables from the spans too. For JSON they have {@code "to": "jsonl"} and
 * {@code at}: the start and end of the text in its line, the offset of the last brace, and the line's length. {@code before},
 * {@code lineEnd}, {@code literal} and {@code breaks} appear if they differ from the default, and {@code earlier} and {@code
 * earlierAt} hold a replaced {@code parasift} field. For a table, {@code cell} and {@code separator} locate the text, and {@code
 * results} the added columns.
 */
final class OriginalText {

    private OriginalText() {}

    /** Rebuilds a text. Throws {@link MalformedDataException} if the cleaned text does not match the log. */
    static String of(JsonNode record, String cleaned) {
        requireLength(cleaned, record.path("kept").asInt());
        String kept = withoutHeading(record, cleaned);
        int length = record.path("original").asInt();
        StringBuilder original = new StringBuilder(Math.max(16, length));
        int at = 0;
        for (JsonNode span : record.path("spans")) {
            int before = span.path("start").asInt() - original.length();
            if (before < 0 || at + before > kept.length()) {
                throw new MalformedDataException(0, "spans that do not fit the text");
            }
            original.append(kept, at, at + before).append(span.path("text").asText());
            at += before;
        }
        // Remove what clean appended: a missing line terminator, or the kept fields of an export.
        original.append(kept, at, at + Math.max(0, Math.min(kept.length() - at, length - original.length())));
        if (original.length() != length) {
            throw new MalformedDataException(
                    0, "an original of " + original.length() + " instead of " + length + " chars");
        }
        return original.toString();
    }

    private static String withoutHeading(JsonNode record, String cleaned) {
        int start = record.path("heading").path(0).asInt();
        int end = record.path("heading").path(1).asInt();
        if (start < 0 || end < start || end > cleaned.length()) {
            throw new MalformedDataException(0, "a heading that does not fit the text");
        }
        return cleaned.substring(0, start) + cleaned.substring(end);
    }

    /** Throws {@link MalformedDataException} unless a cleaned text has the length that was logged. */
    static void requireLength(String kept, int expected) {
        if (kept.length() != expected) {
            throw new MalformedDataException(0, "a text of " + kept.length() + " instead of " + expected + " chars");
        }
    }

    /** Returns whether a text has the original's length, and every removed span in its place. */
    static boolean isOriginal(JsonNode record, String text) {
        return text.length() == record.path("original").asInt()
                && record.path("spans")
                        .valueStream()
                        .allMatch(span -> text.startsWith(
                                span.path("text").asText(), span.path("start").asInt()));
    }

    /** Rebuilds a record that was written as JSONL: its original line, or its text. */
    static String ofLine(JsonNode record, String line) {
        try {
            if (!record.has("at")) {
                String mark = record.path("mark").asBoolean() ? "\uFEFF" : "";
                return of(record, mark + JsonSyntax.tree(line).path("text").asText());
            }
            JsonNode at = record.path("at");
            int start = at.path(0).asInt();
            int tail = at.path(2).asInt() - at.path(1).asInt();
            int closing = at.path(3).asInt() - at.path(2).asInt();
            Literal cleaned = literalAt(line, start);
            int end = cleaned.end;
            if (end + tail + closing > line.length()) {
                throw new MalformedDataException(0, "a line that is too short");
            }
            String text = of(record, cleaned.text);
            String literal = record.has("literal") ? record.get("literal").asText() : JsonObject.quote(text);
            String object = line.substring(0, start)
                    + literal
                    + line.substring(end, end + tail)
                    + line.substring(line.length() - closing);
            int earlierAt = record.path("earlierAt").asInt();
            if (earlierAt < 0 || earlierAt > object.length()) {
                throw new MalformedDataException(0, "a line that is too short");
            }
            object = object.substring(0, earlierAt) + record.path("earlier").asText() + object.substring(earlierAt);
            List<Integer> breaks =
                    record.path("breaks").valueStream().map(JsonNode::asInt).toList();
            return record.path("before").asText()
                    + withBreaks(object, breaks)
                    + record.path("lineEnd").asText("\n");
        } catch (IOException e) {
            throw new MalformedDataException(0, "a line that is not JSON");
        }
    }

    /** Restores the line breaks of an object on one line. A carriage return is stored as {@code -1 - offset}. */
    private static String withBreaks(String line, List<Integer> breaks) {
        StringBuilder object = new StringBuilder(line);
        breaks.forEach(at -> object.setCharAt(at < 0 ? -1 - at : at, at < 0 ? '\r' : '\n'));
        return object.toString();
    }

    /** Rebuilds a table row from its cleaned form. */
    static String ofRow(JsonNode record, String row) {
        int start = record.path("cell").path(0).asInt();
        int end = record.path("cell").path(1).asInt();
        String separator = record.path("separator").asText();
        int resultsStart = record.path("results").path(0).asInt(end);
        int resultsEnd = record.path("results").path(1).asInt(end);
        if (start < 0
                || end < start
                || resultsStart < end
                || resultsEnd < resultsStart
                || resultsEnd > row.length()
                || separator.length() != 1) {
            throw new MalformedDataException(0, "a row without the expected text column");
        }
        String text = of(record, unquote(row.substring(start, end)));
        return row.substring(0, start)
                + quote(text, separator.charAt(0))
                + row.substring(end, resultsStart)
                + row.substring(resultsEnd);
    }

    /** Quotes a cell only where RFC 4180 requires it, as those releases did. */
    private static String quote(String cell, char separator) {
        boolean plain = cell.chars().noneMatch(c -> c == separator || c == '"' || c == '\n' || c == '\r');
        return plain ? cell : '"' + cell.replace("\"", "\"\"") + '"';
    }

    private static String unquote(String cell) {
        return cell.length() > 1 && cell.startsWith("\"")
                ? cell.substring(1, cell.length() - 1).replace("\"\"", "\"")
                : cell;
    }

    /** The value of a JSON string, and the offset after its closing quote. */
    private record Literal(String text, int end) {}

    private static Literal literalAt(String line, int start) throws IOException {
        if (!line.startsWith("\"", start)) {
            throw new MalformedDataException(0, "a line without the expected text field");
        }
        try (JsonParser parser = JsonSyntax.parser(line.substring(start))) {
            String text = parser.nextTextValue();
            return new Literal(text, start + (int) parser.currentLocation().getCharOffset());
        }
    }
}
