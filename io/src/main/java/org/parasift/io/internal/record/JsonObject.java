package org.parasift.io.internal.record;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.parasift.io.internal.json.JsonSpan;
import org.parasift.io.internal.json.JsonStrings;
import org.parasift.io.internal.json.JsonSyntax;
import org.parasift.io.internal.json.ParsedJson;

/**
 * A JSON object and the position of its text. Other members are never reformatted, so numbers keep every digit.
 *
 * @param line the object on one line, with line breaks between members replaced by spaces
 * @param text the value of the text field
 * @param start the offset of that value, which is the same in the excerpt's body; 0 if the object has no text field
 * @param end the offset after that value
 * @param key the key under which its wrapper holds it, as an {@code id} member, if that serves as its id; otherwise empty
 * @param excerpt its part of the file
 * @param tableRow its row, if it is from a {@link JsonTable}; the excerpt of the last row is then the whole table
 */
public record JsonObject(
        String line, String text, int start, int end, String key, JsonExcerpt excerpt, Optional<JsonTable.Row> tableRow)
        implements JsonRecord {
    /** A shorter text may be a title too. */
    private static final int LONG_TEXT = 500;

    /** {@return the parsed object} */
    public JsonNode tree() {
        return JsonSyntax.tree(line);
    }

    /** {@return the parsed object, with null in place of a long text, which is faster than {@link #tree()}} */
    public JsonNode metadata() {
        String json = end - start < LONG_TEXT ? line : line.substring(0, start) + "null" + line.substring(end);
        // Arrays, such as embeddings, are converted only if they are read.
        return ParsedJson.ofObject(withKey(json), name -> false).tree();
    }

    /** Adds the {@link #key} to a version of this object that will be taken out of its wrapper. */
    public String withKey(String object) {
        return key.isEmpty() ? object : "{" + key + ", " + object.substring(1);
    }

    /** {@return the member names that lead to the text} */
    public List<String> path() {
        try (JsonParser parser = JsonSyntax.parser(line)) {
            List<String> path = new ArrayList<>();
            while (parser.nextToken() != null && parser.currentTokenLocation().getCharOffset() < start) {
                path.clear();
                JsonStreamContext level = parser.getParsingContext();
                for (; parser.hasToken(JsonToken.FIELD_NAME) && !level.inRoot(); level = level.getParent()) {
                    path.add(0, String.valueOf(level.getCurrentName()));
                }
            }
            return path;
        } catch (IOException e) {
            throw JsonSyntax.broken(e);
        }
    }

    /** {@inheritDoc} A nested text moves to a column of its own. */
    @Override
    public TableRow asRow() {
        String object = withKey(line);
        int textStart = start + object.length() - line.length();
        int textEnd = textStart + end - start;
        List<String> names = new ArrayList<>();
        List<String> cells = new ArrayList<>();
        List<String> literals = new ArrayList<>();
        int column = -1;
        for (JsonSpan member : JsonSpan.childrenOf(object)) {
            boolean isText = start > 0 && member.valueStart() == textStart;
            boolean holdsText = start > 0 && member.valueStart() < textStart && textEnd <= member.end();
            String literal = holdsText
                    ? object.substring(member.valueStart(), textStart) + "null"
                            + object.substring(textEnd, member.end())
                    : member.valueIn(object);
            column = isText ? names.size() : column;
            names.add(member.name());
            literals.add(literal);
            cells.add(isText && literal.startsWith("\"") ? text : cell(literal));
        }
        if (column < 0) {
            column = names.size();
            names.add("text");
            cells.add(text);
            literals.add(quote(text));
        }
        return new TableRow(new TableRow.Header(names, column, ',', "\n", ""), cells, literals);
    }

    private static String cell(String literal) {
        if (!literal.startsWith("\"")) {
            return literal.equals("null") ? "" : literal;
        }
        return literal.indexOf('\\') < 0
                ? literal.substring(1, literal.length() - 1)
                : JsonSyntax.tree(literal).asText();
    }

    @Override
    public byte[] bytes(Charset charset) {
        return excerpt.text().getBytes(charset);
    }

    @Override
    public boolean isComplete() {
        return true;
    }

    @Override
    public long size() {
        return (long) excerpt.before().length() + line.length();
    }

    @Override
    public JsonObject in(JsonExcerpt other) {
        return new JsonObject(line, text, start, end, key, other, tableRow);
    }

    /** Quotes a text as a JSON string, escaping unpaired surrogates. */
    public static String quote(String text) {
        return JsonStrings.quote(text);
    }

    /** Replaces the line breaks between the tokens of a JSON text with spaces. */
    public static String onOneLine(String json) {
        return json.replace('\n', ' ').replace('\r', ' ');
    }
}
