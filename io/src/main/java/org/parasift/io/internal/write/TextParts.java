package org.parasift.io.internal.write;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.io.internal.field.JsonParagraphs;
import org.parasift.io.internal.json.JsonSpan;
import org.parasift.io.internal.json.JsonStrings;
import org.parasift.io.internal.json.JsonSyntax;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.io.internal.record.JsonObject;

/**
 * Edits a text that JSON stores in parts, such as a list of sentences or of blocks. Each string loses what was removed from it,
 * and all else stays, so a part that is removed leaves an empty string.
 *
 * <pre>
 * [{"id": 1, "text": "Talks resumed."}, {"id": 2, "text": "Share this"}]  =>  [{"id": 1, "text": "Talks resumed."}, {"id": 2, "text": ""}]
 * </pre>
 */
final class TextParts {
    private TextParts() {}

    /**
     * Returns a value with a new text. If that cannot be traced to the parts, as Markdown cannot, the first part gets all of it.
     *
     * @param cleaned the article, if the value is its whole text
     */
    static String edit(String value, String text, Optional<Edit.Cleaned> cleaned) {
        JsonNode tree = JsonSyntax.tree(value);
        List<JsonNode> parts = JsonParagraphs.stringsOf(tree).stream()
                .filter(part -> !part.asText().isBlank())
                .toList();
        if (parts.isEmpty()) {
            return text.isBlank() ? value : JsonObject.quote(text);
        }
        List<String> texts = cleaned.flatMap(article -> trace(parts, article)).orElseGet(() -> inFirst(parts, text));

        List<JsonSpan> spans = JsonSpan.stringsOf(value);
        IdentityHashMap<JsonNode, Integer> indices = new IdentityHashMap<>();
        if (number(tree, indices, 0) != spans.size()) {
            return JsonObject.quote(text); // a key occurs twice, so the tree lacks some of the strings
        }
        Map<Integer, String> changed = new TreeMap<>();
        for (int i = 0; i < parts.size(); i++) {
            if (!texts.get(i).equals(parts.get(i).asText())) {
                changed.put(indices.getOrDefault(parts.get(i), 0), texts.get(i));
            }
        }
        StringBuilder edited = new StringBuilder();
        int copied = 0;
        for (Map.Entry<Integer, String> change : changed.entrySet()) {
            JsonSpan span = spans.get(change.getKey());
            edited.append(value, copied, span.start())
                    .append(JsonStrings.quoteLike(change.getValue(), span.valueIn(value)));
            copied = span.end();
        }
        return edited.append(value, copied, value.length()).toString();
    }

    /** Numbers the strings of a value in order, from {@code first}. Returns the next number. */
    private static int number(JsonNode node, IdentityHashMap<JsonNode, Integer> indices, int first) {
        if (node.isTextual()) {
            indices.put(node, first);
            return first + 1;
        }
        int next = first;
        for (JsonNode child : node) {
            next = number(child, indices, next);
        }
        return next;
    }

    private static List<String> inFirst(List<JsonNode> parts, String text) {
        List<String> texts = new ArrayList<>(Collections.nCopies(parts.size(), ""));
        texts.set(0, text);
        return texts;
    }

    /** Finds each part in the article, ignoring whitespace and any markup, and returns what remains of it. */
    private static Optional<List<String>> trace(List<JsonNode> parts, Edit.Cleaned cleaned) {
        String original = cleaned.result().original().text();
        BitSet removed = CleaningResult.of(cleaned.result()).removedOffsets();
        if (!cleaned.text().equals(cleaned.result().text())) {
            return Optional.empty();
        }
        List<String> texts = new ArrayList<>();
        int start = 0;
        for (JsonNode node : parts) {
            String part = node.asText();
            int end = match(original, start, part);
            end = end < 0 ? match(original, start, HtmlText.of(part)) : end;
            if (end < 0) {
                return Optional.empty();
            }
            texts.add(remainder(part, original, skipBlanks(original, start), end, removed));
            start = end;
        }
        return skipBlanks(original, start) == original.length() ? Optional.of(texts) : Optional.empty();
    }

    /** Returns the offset after a part that follows {@code start}, or -1 if something else does. */
    private static int match(String text, int start, String part) {
        int at = start;
        for (int i = skipBlanks(part, 0); i < part.length(); i = skipBlanks(part, i + 1)) {
            at = skipBlanks(text, at);
            if (at == text.length() || text.charAt(at++) != part.charAt(i)) {
                return -1;
            }
        }
        return at;
    }

    /** Returns a part unchanged if it lost nothing. Otherwise it keeps the whitespace that joins it to its neighbours. */
    private static String remainder(String part, String original, int start, int end, BitSet removed) {
        if (start >= end || removed.get(start, end).isEmpty()) {
            return part;
        }
        StringBuilder kept = new StringBuilder();
        for (int at = start; at < end; at++) {
            if (!removed.get(at)) {
                kept.append(original.charAt(at));
            }
        }
        String rest = kept.toString().strip();
        String leading = part.substring(0, part.length() - part.stripLeading().length());
        return rest.isEmpty()
                ? ""
                : leading + rest + part.substring(part.stripTrailing().length());
    }

    private static int skipBlanks(String text, int start) {
        int at = start;
        while (at < text.length() && (text.charAt(at) <= ' ' || Character.isSpaceChar(text.charAt(at)))) {
            at++;
        }
        return at;
    }
}
