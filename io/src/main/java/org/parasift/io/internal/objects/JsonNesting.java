package org.parasift.io.internal.objects;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.parasift.io.internal.field.JsonFields;
import org.parasift.io.internal.field.JsonParagraphs;
import org.parasift.io.internal.field.TextField;
import org.parasift.io.internal.json.JsonSyntax;
import org.parasift.io.internal.json.JsonTrees;

/**
 * Finds articles nested inside a JSON object, so that each is either read or reported. Not thread-safe.
 *
 * <p>An object without a text of its own is a wrapper: its members that contain texts are read in its place. An object
 * with a text is a record, and further articles inside it are reported as skipped.
 */
record JsonNesting(JsonFields fields) {
    /** A nested text without a title counts as an article from this length; shorter ones are captions, tags and the like. */
    static final int ARTICLE_CHARS = 80;

    private static final Pattern SENTENCE = Pattern.compile("(?s).{19,}[.!?。][\"'”’»)]?\\s*+");

    private static final Pattern WHITESPACE = Pattern.compile("[\\s\\p{Z}]+");

    /** The titles and descriptions in these members do not belong to articles. */
    private static final Pattern MEDIA =
            Pattern.compile("(?i).*(image|photo|media|video|picture|thumbnail|author|tag|keyword|categor|source).*");

    /**
     * The contents of a wrapper.
     *
     * @param starts the offset of each object to read
     * @param unread the member name of each text outside those objects
     * @param arrays the names of the members that hold those objects
     * @param values the names of the members that are scalars, or objects without a text
     * @param keys the names of the members that are themselves such an object
     */
    record Contents(
            List<Integer> starts, List<String> unread, Set<String> arrays, List<String> values, List<String> keys) {
        /** Returns whether most members are one record each, as in a map from URLs to articles. */
        boolean isKeyed() {
            return keys.size() > 1 && keys.size() > values.size() + arrays.size() - keys.size();
        }
    }

    Contents contents(String wrapper) {
        Contents contents = new Contents(
                new ArrayList<>(), new ArrayList<>(), new HashSet<>(), new ArrayList<>(), new ArrayList<>());
        try (JsonParser parser = JsonSyntax.parser(wrapper)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                member(parser, contents);
            }
        } catch (IOException e) {
            throw JsonSyntax.broken(e);
        }
        return contents;
    }

    /** If one object of an array contains a text, all are read, so that those without one are reported. */
    private void member(JsonParser parser, Contents into) throws IOException {
        String name = parser.currentName();
        List<Integer> starts = new ArrayList<>();
        boolean texts = false;
        int inObjects = 0;
        int strings = 0;
        int depth = 0;
        do {
            JsonToken token = parser.nextToken();
            depth += token == JsonToken.START_ARRAY ? 1 : token == JsonToken.END_ARRAY ? -1 : 0;
            if (token == JsonToken.START_OBJECT) {
                starts.add((int) parser.currentTokenLocation().getCharOffset());
                JsonNode object = JsonTrees.mapper().readTree(parser);
                texts = texts || containsText(object, true);
                inObjects += texts ? 0 : unreadTexts(object, depth > 0);
                if (depth == 0) {
                    (texts ? into.keys : into.values).add(name);
                }
            } else if (token == JsonToken.VALUE_STRING
                    && (isProse(parser.getText(), depth > 0)
                            || (depth > 0
                                    && isHeadline(parser.getText())
                                    && !MEDIA.matcher(name).matches()))) {
                strings++;
            } else if (depth == 0 && token.isScalarValue() && token != JsonToken.VALUE_NULL) {
                into.values.add(name);
            }
        } while (depth > 0);
        if (texts) {
            into.starts.addAll(starts);
            into.arrays.add(name);
        }
        into.unread.addAll(Collections.nCopies(strings + (texts ? 0 : inObjects), name));
    }

    private boolean containsText(JsonNode node, boolean candidate) {
        if (candidate && node.isObject() && fields.hasText(node)) {
            return true;
        }
        for (JsonNode child : node) {
            if (containsText(child, node.isArray())) {
                return true;
            }
        }
        return false;
    }

    /** Counts the texts in a value that has no recognized text field. A titled object counts once. */
    private static int unreadTexts(JsonNode node, boolean inArray) {
        int count = node.isTextual() && isProse(node.asText(), inArray) ? 1 : 0;
        int own = 0;
        for (JsonNode child : node) {
            int texts = node.isArray() && child.isTextual() && isHeadline(child.asText())
                    ? 1
                    : unreadTexts(child, inArray || node.isArray());
            own += child.isTextual() && node.isObject() ? texts : 0;
            count += child.isTextual() && node.isObject() ? 0 : texts;
        }
        boolean titled = inArray && hasTitle(node) && (node.has("description") || node.has("summary"));
        return count + (own > 0 || titled ? 1 : 0);
    }

    private static boolean isHeadline(String value) {
        return value.strip().split("\\s+", 2).length == 2;
    }

    /** In an array, a single sentence counts as a text. */
    private static boolean isProse(String value, boolean inArray) {
        return (value.length() >= ARTICLE_CHARS && (value.indexOf(' ') >= 0 || value.indexOf('。') >= 0))
                || (inArray && SENTENCE.matcher(value).matches());
    }

    /** Returns the member name of each text in the arrays that lie outside the object whose text is at {@code path}. */
    List<String> unread(JsonNode record, List<String> path) {
        List<String> names = new ArrayList<>();
        JsonNode node = record;
        for (int depth = 0;
                depth < path.size() - 1 && !hasTitle(node) && !fields.isTextName(path.get(depth));
                depth++) {
            for (Map.Entry<String, JsonNode> member : node.properties()) {
                JsonNode value = member.getValue();
                if (!member.getKey().equals(path.get(depth))
                        && value.isContainerNode()
                        && !containsText(value, true)
                        && !fields.isTextName(member.getKey())
                        && !MEDIA.matcher(member.getKey()).matches()) {
                    names.addAll(Collections.nCopies(unreadTexts(value, false), member.getKey()));
                }
            }
            node = node.path(path.get(depth));
        }
        return names;
    }

    /** Returns the articles inside a record, other than the one at {@code path}. */
    List<JsonNode> others(JsonNode record, List<String> path) {
        List<JsonNode> found = new ArrayList<>();
        collect(record, path, found);
        return found;
    }

    private void collect(JsonNode node, List<String> path, List<JsonNode> found) {
        if (node.isArray()) {
            node.forEach(element -> collect(element, List.of(), found));
        }
        boolean article = false;
        for (Map.Entry<String, JsonNode> member : node.properties()) {
            JsonNode value = member.getValue();
            if (!path.isEmpty() && member.getKey().equals(path.getFirst())) {
                if (path.size() > 1) {
                    collect(value, path.subList(1, path.size()), found);
                }
            } else {
                int length = length(member.getKey(), value);
                boolean text = length >= (hasTitle(node) ? 1 : ARTICLE_CHARS) && fields.isTextName(member.getKey());
                article |= text && path.isEmpty();
                // Crawl4AI gives each link of a page a title and a text.
                boolean links = member.getKey().equals("links") && value.has("internal") && value.has("external");
                if (!text && !links && !JsonParagraphs.isRuns(value)) {
                    collect(value, List.of(), found);
                }
            }
        }
        if (article) {
            found.add(node);
        }
    }

    /** Returns whether one of the {@link #others} only repeats a passage of the record's text, as an analysis by sentence does. */
    boolean isExcerpt(JsonNode other, String text) {
        List<JsonNode> texts = other.properties().stream()
                .filter(member -> fields.isTextName(member.getKey()) && length(member.getKey(), member.getValue()) > 0)
                .map(Map.Entry::getValue)
                .toList();
        if (!texts.stream().allMatch(JsonNode::isTextual)) {
            return false;
        }
        return texts.stream().map(value -> value.asText().strip()).allMatch(part -> contains(text, part));
    }

    /** Tools that split a text often change its whitespace. */
    private static boolean contains(String text, String part) {
        return text.contains(part)
                || WHITESPACE
                        .matcher(text)
                        .replaceAll("")
                        .contains(WHITESPACE.matcher(part).replaceAll(""));
    }

    /** Returns the length of a text, which may be in parts or wrapped, as in {@code {"rendered": "…"}}. */
    private static int length(String name, JsonNode value) {
        int length = (value.isTextual() ? value.asText() : JsonParagraphs.of(name, value)).length();
        return length > 0 || !value.isObject()
                ? length
                : TextField.VALUES.stream()
                        .map(value::path)
                        .filter(JsonNode::isTextual)
                        .mapToInt(text -> text.asText().length())
                        .sum();
    }

    static boolean hasTitle(JsonNode node) {
        return node.has("title") || node.has("headline") || node.has("headlines");
    }
}
