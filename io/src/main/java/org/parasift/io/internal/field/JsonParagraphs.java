package org.parasift.io.internal.field;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Joins a text that is stored in parts, as content systems, editors and messengers write it. Strings and blocks are
 * paragraphs, and formatted runs are joined into one. Media blocks, including their captions, are not text.
 *
 * <pre>
 * ["One.", "Two."]                                                      paragraphs
 * [{"type": "text", "content": "One."}, {"type": "quote", …}]           blocks (Arc)
 * [{"_type": "block", "children": [{"_type": "span", "text": "On"}]}]   runs in blocks (Portable Text)
 * ["On", {"type": "bold", "text": "e."}]                                runs (Telegram)
 * </pre>
 */
public final class JsonParagraphs {
    /** Names of arrays that hold the parts of one text; others, such as {@code articles}, hold several texts. */
    private static final Set<String> TEXTS = words("""
            text body content paragraphs maintext articlebody articletext fulltext bodytext blocks sections sentences \
            contentelements storyelements contentblocks bodyblocks richtext""");

    /** The members that hold the text of a part. */
    private static final Set<String> PARTS = words("""
            summary lead sections headline heading data text value content paragraph paragraphs children items \
            contentelements blocks elements richtext spans runs root ops insert quote citation header rows cells""");

    /** The members of a block whose elements are runs. */
    private static final Set<String> INLINE = words("children richtext spans runs ops");

    private static final List<String> TYPE_KEYS = List.of("type", "_type", "nodeType", "__typename", "tag", "object");

    private static final Set<String> RUNS = words("""
            span plain bold italic underline strikethrough spoiler code link textlink hyperlink mention mentionname \
            hashtag cashtag botcommand email phone bankcard customemoji textinline inlinecode a b i u em strong emphasis""");

    private static final Set<String> BREAKS = words("br break hardbreak linebreak");
    private static final Pattern PARAGRAPH = Pattern.compile("p|block|.*paragraph.*|h[1-6]|heading.*");
    private static final Pattern CONTAINER = Pattern.compile("[uo]l|.*(list|quote|table).*");
    private static final Pattern MEDIA = Pattern.compile("img|ad|.*(image|photo|picture|video|audio|gallery|embed).*");
    private static final Pattern SENTENCE_END = Pattern.compile("[.!?。][\"'”’»)]?\\s*+$");

    private enum Kind {
        BLOCK,
        RUN,
        /** A part of type {@code text} outside a paragraph, which some systems use for blocks and others for runs. */
        EITHER
    }

    /** The strings that make up the text so far, in order. */
    private final List<JsonNode> strings = new ArrayList<>();

    private JsonParagraphs() {}

    /** Returns the strings that make up a text in parts, in order. The text joins them, with or without line breaks. */
    public static List<JsonNode> stringsOf(JsonNode value) {
        JsonParagraphs parts = new JsonParagraphs();
        parts.text(value, false);
        return parts.strings;
    }

    /** Parts that are all empty, as after cleaning, are still a text: a blank line. */
    private static String join(JsonNode value) {
        JsonParagraphs parts = new JsonParagraphs();
        String text = parts.text(value, false);
        return text.isEmpty() && !parts.strings.isEmpty() ? "\n" : text;
    }

    private static Set<String> words(String words) {
        return Set.of(words.split(" ", -1));
    }

    /** Returns the text in an array or object with this name; empty if it holds no text or several. */
    public static String of(String name, JsonNode value) {
        if (!value.isContainerNode()) {
            return "";
        }
        boolean named = TEXTS.contains(FieldNames.plain(name));
        if (value.isObject()) {
            // Fundus stores a body as a summary followed by sections; Lexical has a root and Quill a list of ops.
            boolean body =
                    ((value.has("summary") || value.has("lead")) && (value.has("sections") || value.has("paragraphs")))
                            || value.path("root").has("children")
                            || value.path("ops").isArray();
            return body && named && !value.has("title") ? join(value) : "";
        }
        boolean strings = !any(value, part -> !part.isTextual());
        boolean parts = any(value, JsonParagraphs::isTypedText)
                || (named && !any(value, part -> part.isArray() || part.isNumber() || isArticle(part)));
        return strings || parts ? join(value) : "";
    }

    /** Returns the text in a value that is known to be one text, such as a cell of the text column. */
    static String ofText(JsonNode value) {
        boolean document = value.path("blocks").isArray() || type(value).matches("doc|document|root");
        return document ? join(value) : value.isTextual() ? value.asText() : of("text", value);
    }

    /** Returns whether an array consists of the blocks of one text, whatever its name. */
    static boolean isBlocks(JsonNode array, boolean titled) {
        return any(
                array,
                part -> isTypedText(part)
                        && (titled || PARAGRAPH.matcher(type(part)).matches()));
    }

    /** Returns whether an array has formatted runs, as the copy of a text in Telegram's {@code text_entities} does. */
    public static boolean isRuns(JsonNode array) {
        return any(array, part -> RUNS.contains(type(part)) && !isArticle(part));
    }

    /** Returns whether an array has nothing but empty strings, nulls and media blocks. */
    static boolean isEmpty(JsonNode array) {
        return !any(
                array,
                part -> part.isValueNode()
                        ? !part.asText("").isBlank()
                        : !MEDIA.matcher(type(part)).matches());
    }

    private static boolean any(JsonNode array, Predicate<JsonNode> test) {
        return array.isArray() && array.valueStream().anyMatch(test);
    }

    private static boolean isTypedText(JsonNode part) {
        String type = type(part);
        return (type.equals("text")
                        || RUNS.contains(type)
                        || PARAGRAPH.matcher(type).matches())
                && !isArticle(part);
    }

    /** Null members do not count, because Parquet gives every element the members of all. */
    private static boolean isArticle(JsonNode part) {
        for (Map.Entry<String, JsonNode> member : part.properties()) {
            String name = member.getValue().isNull() ? "" : FieldNames.plain(member.getKey());
            boolean address = name.equals("url") || name.equals("link");
            if (name.equals("title")
                    || name.equals("body")
                    || (address && !new JsonParagraphs().members(part, false).isEmpty())) {
                return true;
            }
        }
        return false;
    }

    private static String type(JsonNode part) {
        for (String key : TYPE_KEYS) {
            if (part.path(key).isTextual()) {
                return FieldNames.plain(part.path(key).asText());
            }
        }
        return "";
    }

    /** Returns the text of a node; {@code inline} says that an array here would hold the runs of one paragraph. */
    private String text(JsonNode node, boolean inline) {
        if (node.isValueNode()) {
            return node.isTextual() ? use(node) : "";
        }
        if (node.isArray()) {
            return join(node, inline);
        }
        String type = type(node);
        return BREAKS.contains(type) ? "\n" : members(node, !MEDIA.matcher(type).matches());
    }

    private String use(JsonNode string) {
        strings.add(string);
        return string.asText();
    }

    /** Joins the members that hold text. With {@code search}, a block that has none gives any prose in it instead. */
    private String members(JsonNode block, boolean search) {
        String type = type(block);
        boolean paragraph = PARAGRAPH.matcher(type).matches() || RUNS.contains(type);
        List<String> texts = new ArrayList<>();
        List<JsonNode> others = new ArrayList<>();
        for (Map.Entry<String, JsonNode> member : block.properties()) {
            String name = FieldNames.plain(member.getKey());
            JsonNode value = member.getValue();
            // Notion keeps a block's content under the name of its type.
            if (PARTS.contains(name)
                    || (search && (name.equals(type) || name.equals("body") || (name.equals("title") && !paragraph)))) {
                texts.add(text(value, INLINE.contains(name) || (paragraph && !name.equals("items"))));
            } else if (search && !MEDIA.matcher(name).matches() && !name.matches("caption|alt.*|markdefs|marks")) {
                others.add(value);
            }
        }
        texts.removeIf(String::isEmpty);
        if (texts.isEmpty() && !type.isEmpty()) {
            others.forEach(value -> prose(value, texts));
        }
        return String.join("\n", texts);
    }

    private void prose(JsonNode node, List<String> into) {
        String text = node.isTextual() ? node.asText() : "";
        if (text.strip().split("\\s+", 5).length == 5
                || SENTENCE_END.matcher(text).find()) {
            into.add(use(node));
        }
        node.forEach(child -> prose(child, into));
    }

    private String join(JsonNode parts, boolean inline) {
        boolean leaves = inline && any(parts, JsonParagraphs::isLeaf);
        boolean formatted = any(parts, part -> part.isObject() && kind(part, leaves) == Kind.RUN);
        StringBuilder joined = new StringBuilder();
        Kind last = Kind.BLOCK;
        for (JsonNode part : parts) {
            String text = text(part, false);
            if (!text.isEmpty()) {
                Kind kind = part.isTextual() ? (formatted ? Kind.RUN : Kind.BLOCK) : kind(part, leaves);
                if (!joined.isEmpty() && !continues(joined, text, last, kind)) {
                    joined.append('\n');
                }
                joined.append(text);
                last = kind;
            }
        }
        return joined.toString();
    }

    private static boolean isLeaf(JsonNode part) {
        String type = type(part);
        return part.isTextual()
                || RUNS.contains(type)
                || (type.equals("text") && !part.hasNonNull("content"))
                || (type.isEmpty() && (part.path("text").isTextual() || part.has("insert")));
    }

    /** Next to the leaves of a paragraph, a part of unknown type is a run too. Arc's text blocks have a content. */
    private static Kind kind(JsonNode part, boolean amongLeaves) {
        String type = type(part);
        if (RUNS.contains(type) || BREAKS.contains(type)) {
            return Kind.RUN;
        }
        if (PARAGRAPH.matcher(type).matches() || CONTAINER.matcher(type).matches()) {
            return Kind.BLOCK;
        }
        return amongLeaves ? Kind.RUN : type.equals("text") && isLeaf(part) ? Kind.EITHER : Kind.BLOCK;
    }

    /** Returns whether a part continues the paragraph. Two sentences without a space between them are never joined. */
    private static boolean continues(StringBuilder before, String text, Kind last, Kind kind) {
        if (last == Kind.BLOCK || kind == Kind.BLOCK) {
            return false;
        }
        boolean ended = SENTENCE_END
                .matcher(before.substring(Math.max(0, before.length() - 8)))
                .find();
        boolean spaced = Character.isWhitespace(before.charAt(before.length() - 1));
        int first = text.codePointAt(0);
        if (last == Kind.EITHER && kind == Kind.EITHER) {
            return !ended && (spaced || Character.isLowerCase(first) || " ,.;:)".indexOf(first) >= 0);
        }
        return !ended || spaced || !Character.isUpperCase(first);
    }
}
