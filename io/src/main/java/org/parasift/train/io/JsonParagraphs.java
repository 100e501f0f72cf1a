package org.parasift.train.io;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Joins a text that is stored as an array of strings or of objects with a text each, as web editors and extractors write it. Each
 * part is a paragraph, except that parts of type {@code text} are runs within one paragraph.
 *
 * <pre>
 * ["One.", "Two."]      [{"type": "header", "data": {"text": "One."}}, {"type": "paragraph", "data": {"text": "Two."}}]
 * </pre>
 */
final class JsonParagraphs {
    /** Names of arrays that hold the parts of one text; others, such as {@code articles}, hold several texts. */
    private static final Set<String> TEXTS = Set.of(
            "text body content paragraphs maintext articlebody articletext fulltext bodytext blocks sections sentences"
                    .split(" ", -1));

    /** The members that hold the text of a part. */
    private static final Set<String> PARTS = Set.of(
            "summary",
            "lead",
            "sections",
            "headline",
            "heading",
            "data",
            "text",
            "value",
            "content",
            "paragraph",
            "paragraphs",
            "children",
            "items");

    /** Members that only an article has. */
    private static final Set<String> OF_ARTICLES = Set.of("title", "url", "link", "body");

    private JsonParagraphs() {}

    /** Returns the text in an array with this name; empty if it holds no text or several. */
    static String of(String name, JsonNode array) {
        if (!array.isArray()) {
            // Fundus stores a body as a summary followed by sections.
            boolean body = (array.has("summary") || array.has("lead"))
                    && (array.has("sections") || array.has("paragraphs"))
                    && TEXTS.contains(FieldNames.plain(name))
                    && !array.has("title");
            return body ? text(array) : "";
        }
        boolean strings = !array.isEmpty();
        boolean objects = TEXTS.contains(FieldNames.plain(name));
        for (JsonNode part : array) {
            strings &= part.isTextual();
            objects &= part.isObject()
                    && part.properties().stream()
                            .noneMatch(member -> OF_ARTICLES.contains(FieldNames.plain(member.getKey())));
        }
        return strings || objects ? text(array) : "";
    }

    private static String text(JsonNode node) {
        if (node.isValueNode()) {
            return node.isTextual() ? node.asText() : "";
        }
        List<String> texts = new ArrayList<>();
        boolean runs = false;
        if (node.isArray()) {
            for (JsonNode part : node) {
                texts.add(text(part));
                runs |= part.path("type").asText().equals("text")
                        || part.path("nodeType").asText().equals("text");
            }
        } else {
            node.properties().forEach(member -> {
                if (PARTS.contains(FieldNames.plain(member.getKey()))) {
                    texts.add(text(member.getValue()));
                }
            });
        }
        texts.removeIf(String::isEmpty);
        return String.join(runs ? "" : "\n", texts);
    }
}
