package org.parasift.train.io;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.json.JsonTrees;

/**
 * Finds the id, text and other fields in the JSON objects of one file. The text is in the requested field, or else in the one
 * that {@link TextField} chooses. The previous object's path is tried first. Not thread-safe.
 */
final class JsonFields {
    private static final int MAX_DEPTH = 100;

    /** The parser's limit for objects and arrays, whether or not they lead to the text. */
    private static final int MAX_NESTING = 1000;

    /** The number of distinct sets of member names that are cached. */
    private static final int MAX_FORMS = 1000;

    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNestingDepth(MAX_NESTING)
                    .build())
            .build();

    private final FieldNames names;
    private final String textName;
    private final String idName;
    private List<String> otherText = List.of();

    /** Whether {@link #otherText} is a second choice, which the next object may improve on. */
    private boolean provisional;

    /** Whether the last object has a text that is nearer than {@link #otherText}. */
    private boolean outranked;

    private @Nullable String otherId;
    private boolean idSearched;
    private final Map<Field, String> otherNames = new EnumMap<>(Field.class);
    private final Map<List<String>, Map<Field, Integer>> known = new HashMap<>();

    private final UnusedFields unused;

    /** The offset of each member of the last object that {@link UnusedFields} examines. */
    private final Map<String, Integer> watched = new LinkedHashMap<>();

    /** Whether the last object has its text in the requested field. */
    private boolean requested;

    /** The last path that led to a text. */
    private String lastPath = "";

    JsonFields(FieldNames names, UnusedFields unused) {
        this.unused = unused;
        this.names = names;
        this.textName = names.name(Field.TEXT);
        this.idName = names.name(Field.ID);
    }

    /** The fields of an object. If the text is null, {@code wrong} gives the reason. */
    record Found(@Nullable String id, @Nullable String text, int start, int end, String wrong) {
        boolean isErrorResponse() {
            return wrong.startsWith(TextField.ERROR);
        }

        Found withId(@Nullable String newId) {
            return new Found(newId, text, start, end, wrong);
        }
    }

    /** The names that lead to a text, or none; see {@link #provisional}. */
    private record Location(List<String> path, boolean provisional) {}

    /** The error for an object whose text is null. */
    String nullText() {
        return "field '" + textName + "' is null (expected the text)";
    }

    /** The error for an object without a text. */
    String noText() {
        return "no field '" + textName + "' (expected the text in it; see --text-field)";
    }

    /** Returns why an object has no text, which may be that the search stopped at the depth limit. */
    String failure(String object, Found found) {
        return found.wrong().equals(noText()) && depth(tree(object)) > MAX_DEPTH
                ? "deeply nested objects (expected the text within " + MAX_DEPTH + " levels)"
                : found.wrong();
    }

    private static int depth(JsonNode node) {
        int deepest = 0;
        for (JsonNode child : node) {
            deepest = Math.max(deepest, depth(child));
        }
        return node.isObject() ? deepest + 1 : deepest;
    }

    private String notAString(boolean object) {
        String columns = object ? "; in pandas, use to_json(orient=\"records\")" : "";
        return "field '" + textName + "' is not a string (expected the text" + columns + ")";
    }

    /** Returns whether the text is missing or null, which labelled data allows. */
    boolean lacksText(Found found) {
        return found.wrong().equals(nullText()) || found.wrong().equals(noText());
    }

    /** The text's field name if it differs from the requested one, or an empty string. */
    String otherText() {
        return String.join(".", otherText);
    }

    /** The names that lead to the text of the last object, or none if it is in the requested field. */
    List<String> otherPath() {
        return requested ? List.of() : otherText;
    }

    /** Finds the id and text. Throws {@link MalformedDataException} if the input is not a JSON object. */
    Found find(String object) {
        if (provisional) {
            otherText = List.of();
        }
        Found found = parse(object);
        String text = found.text();
        boolean remembered = !otherText.isEmpty() && !requested;
        if (text == null ? found.wrong().isEmpty() : remembered && (outranked || TextField.isEmpty(text))) {
            JsonNode root = tree(object);
            Location location = locate(root);
            otherText = location.path();
            provisional = location.provisional();
            found = otherText.isEmpty() ? found : parse(object);
            found = unlessError(root, found);
            lastPath = found.text() == null ? lastPath : otherText();
        } else if (found.wrong().equals(notAString(true))) {
            // The text field is an object such as {"value": "…", "language": "en"}.
            List<String> path = locate(JsonNodeFactory.instance
                            .objectNode()
                            .set(textName, tree(object).get(textName)))
                    .path();
            otherText = path.size() > 1 ? path : List.of();
            found = otherText.isEmpty() ? found : parse(object);
        }
        if (found.id() == null && !idSearched) {
            idSearched = true;
            List<String> top = JsonRows.names(tree(object));
            int index = names.find(Field.ID, top);
            otherId = index < 0 ? null : top.get(index);
            found = index < 0 ? found : found.withId(parse(object).id());
        }
        return found.text() == null && found.wrong().isEmpty() ? new Found(found.id(), null, 0, 0, noText()) : found;
    }

    /** Fails the error response of a web service. Labelled records are never responses. */
    private Found unlessError(JsonNode root, Found found) {
        String text = found.text();
        if (text == null || names.isNamed(Field.TEXT) || names.isWanted(Field.LABEL)) {
            return found;
        }
        List<String> members = JsonRows.names(root);
        IntFunction<String> values = i -> {
            JsonNode value = root.path(members.get(i));
            return value.isContainerNode() && !value.isEmpty() ? value.toString() : value.asText();
        };
        return TextField.error(otherText, text, members, values)
                .map(error -> new Found(found.id(), null, 0, 0, error))
                .orElse(found);
    }

    /** Returns an empty text if the text field, or an object around it, has no value; otherwise {@code missing}. */
    Found blank(String object, Found missing) {
        if (missing.isErrorResponse()) {
            return missing;
        }
        try (JsonParser parser = parser(object)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.START_ARRAY) {
                    parser.skipChildren();
                } else if (token == JsonToken.FIELD_NAME && leadsToText(parser.getParsingContext())) {
                    JsonToken value = parser.nextToken();
                    int start = (int) parser.currentTokenLocation().getCharOffset();
                    if (value == JsonToken.VALUE_NULL || (value == JsonToken.VALUE_NUMBER_FLOAT && parser.isNaN())) {
                        return new Found(missing.id(), "", start, start + parser.getTextLength(), "");
                    }
                    if (value == JsonToken.START_ARRAY
                            && JsonParagraphs.isEmpty(JsonTrees.mapper().readTree(parser))) {
                        int end = (int) parser.currentLocation().getCharOffset();
                        return new Found(missing.id(), "", start, end, "");
                    }
                    if (value != JsonToken.START_OBJECT) {
                        break;
                    }
                }
            }
            return missing;
        } catch (IOException e) {
            throw broken(e);
        }
    }

    private boolean leadsToText(JsonStreamContext member) {
        String path = "";
        boolean known = true;
        for (JsonStreamContext level = member; !level.inRoot(); level = level.getParent()) {
            path = level.getCurrentName() + "." + path;
            known &= names.isTextName(level.getCurrentName());
        }
        return known || (textName + ".").startsWith(path) || (lastPath + ".").startsWith(path);
    }

    /** Compares the fields of the last object with its other members; see {@link UnusedFields}. */
    void check(String object, Map<Field, String> values, long line) {
        UnaryOperator<String> text =
                name -> JsonParagraphs.ofText(tree(object.substring(watched.getOrDefault(name, 0))));
        unused.check(values, otherNames, watched.keySet(), text, line);
    }

    private Found parse(String object) {
        if (!object.startsWith("{")) {
            throw new MalformedDataException(
                    0, "not a JSON object", "{…} or an array of objects, not " + MalformedDataException.quote(object));
        }
        try (JsonParser parser = parser(object)) {
            parser.nextToken();
            watched.clear();
            outranked = false;
            Members members = new Members();
            members.read(parser, 0);
            if (parser.nextToken() != null) {
                throw new MalformedDataException(0, "extra text after the JSON object", "one object per line");
            }
            requested = members.asked != null;
            return members.found();
        } catch (IOException e) {
            throw broken(e);
        }
    }

    static MalformedDataException broken(IOException e) {
        MalformedDataException broken =
                e instanceof StreamConstraintsException limit ? beyondLimit(limit) : syntaxError(e);
        broken.initCause(e);
        return broken;
    }

    /** Jackson gives no position for an exceeded limit, and names the limit only in its message. */
    private static MalformedDataException beyondLimit(StreamConstraintsException e) {
        String message = e.getOriginalMessage();
        if (message.contains("nesting depth")) {
            return new MalformedDataException(0, "deeply nested JSON", "at most " + MAX_NESTING + " levels");
        }
        if (message.startsWith("Name")) {
            return new MalformedDataException(
                    0,
                    "a very long field name",
                    "at most " + StreamReadConstraints.DEFAULT_MAX_NAME_LEN + " characters");
        }
        return new MalformedDataException(
                0, "a very long number", "at most " + StreamReadConstraints.DEFAULT_MAX_NUM_LEN + " digits");
    }

    private static MalformedDataException syntaxError(IOException e) {
        long column = 0;
        String message = String.valueOf(e.getMessage());
        if (e instanceof JsonProcessingException json) {
            column = json.getLocation() == null ? 0 : json.getLocation().getColumnNr();
            message = json.getOriginalMessage().split(" \\(start marker at ", 2)[0];
        }
        boolean python = message.contains("(code 39)");
        String expected = python ? "double quotes, as Python's json.dumps writes them" : "a JSON object";
        return new MalformedDataException(0, "broken JSON at column " + column + ": " + message, expected);
    }

    /** The relevant members of an object, collected while parsing it. */
    private final class Members {
        private @Nullable String id;
        private @Nullable String innerId;
        private @Nullable Found asked;
        private @Nullable Found other;
        private String wrong = "";

        void read(JsonParser parser, int depth) throws IOException {
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                String field = parser.currentName();
                JsonToken value = parser.nextToken();
                outranked |= depth + 1 < otherText.size()
                        && !field.equals(otherText.get(depth))
                        && value != JsonToken.VALUE_NULL
                        && TextField.isName(field)
                        && !TextField.isMessage(field);
                boolean inside =
                        value == JsonToken.START_OBJECT && otherText.size() > 1 && field.equals(otherText.get(0));
                if (depth == 0 && field.equals(textName) && !inside) {
                    asked = text(parser, value, true);
                    wrong = asked != null
                            ? ""
                            : value == JsonToken.VALUE_NULL ? nullText() : notAString(value == JsonToken.START_OBJECT);
                } else if (depth < otherText.size() && field.equals(otherText.get(depth))) {
                    if (value == JsonToken.START_OBJECT && depth + 1 < otherText.size()) {
                        read(parser, depth + 1);
                    } else if (depth + 1 == otherText.size()) {
                        other = text(parser, value, false);
                    }
                } else if (depth == 0
                        && (value == JsonToken.VALUE_STRING || value == JsonToken.START_ARRAY)
                        && !field.equals(idName)
                        && !field.equals(otherId)
                        && unused.matters(field)) {
                    watched.put(field, (int) parser.currentTokenLocation().getCharOffset());
                } else if (value.isScalarValue() && value != JsonToken.VALUE_NULL) {
                    if (depth == 0 && (field.equals(idName) || (id == null && field.equals(otherId)))) {
                        id = parser.getText();
                    } else if (depth > 0 && field.equals(idName)) {
                        innerId = parser.getText();
                    }
                }
                parser.skipChildren();
            }
        }

        /** Reads a string or an array of text parts, or returns null for any other value. */
        private @Nullable Found text(JsonParser parser, JsonToken value, boolean requested) throws IOException {
            int start = (int) parser.currentTokenLocation().getCharOffset();
            String text = parser.getText();
            if (value.isStructStart()) {
                String name = String.valueOf(parser.currentName());
                JsonNode parts = JsonTrees.mapper().readTree(parser);
                text = requested ? JsonParagraphs.ofText(parts) : JsonParagraphs.of(name, parts);
            }
            int end = (int) parser.currentLocation().getCharOffset();
            boolean isText = value == JsonToken.VALUE_STRING || (value.isStructStart() && !text.isEmpty());
            return isText ? new Found(null, text, start, end, "") : null;
        }

        Found found() {
            Found text = asked != null ? asked : wrong.isEmpty() ? other : null;
            String name = id != null ? id : innerId;
            return text == null
                    ? new Found(name, null, 0, 0, wrong)
                    : new Found(name, text.text(), text.start(), text.end(), "");
        }
    }

    private Location locate(JsonNode root) {
        List<List<String>> paths = new ArrayList<>();
        Map<List<String>, JsonNode> objects = Map.of(List.of(), root);
        boolean named = names.isNamed(Field.TEXT);
        for (int depth = 1; depth <= MAX_DEPTH && !objects.isEmpty(); depth++) {
            List<List<String>> level = new ArrayList<>();
            objects = descend(objects, level);
            int index = named ? names.findNamedText(level) : -1;
            if (index >= 0) {
                return new Location(level.get(index), false);
            }
            paths.addAll(level);
        }
        if (named) {
            return new Location(List.of(), false);
        }
        TextField field = new TextField(paths);
        int index = field.choose(i -> {
            JsonNode value = at(root, paths.get(i));
            return value.isTextual() ? value.asText() : JsonParagraphs.ofText(value);
        });
        if (index < 0) {
            return new Location(blocks(root), false);
        }
        String name = TextField.telling(paths.get(index));
        boolean rivalled = !TextField.isKnown(name) && field.choices().size() > 1;
        return new Location(
                paths.get(index),
                index != field.first() || rivalled || TextField.isFormat(name) || TextField.isMessage(name));
    }

    /** Returns the value that these names lead to, or a missing node. */
    static JsonNode at(JsonNode root, List<String> path) {
        JsonNode node = root;
        for (String name : path) {
            node = node.path(name);
        }
        return node;
    }

    /** Finds the only member whose elements are typed as paragraphs, whatever its name. */
    private static List<String> blocks(JsonNode root) {
        boolean titled = root.has("title") || root.has("headline");
        List<String> found = JsonRows.names(root).stream()
                .filter(name -> JsonParagraphs.isBlocks(root.path(name), titled))
                .toList();
        return found.size() == 1 ? found : List.of();
    }

    /** Adds the paths of the texts in these objects to {@code texts}, and returns the objects one level down. */
    private static Map<List<String>, JsonNode> descend(Map<List<String>, JsonNode> objects, List<List<String>> texts) {
        Map<List<String>, JsonNode> below = new LinkedHashMap<>();
        objects.forEach((path, object) -> object.properties().forEach(field -> {
            List<String> deeper = new ArrayList<>(path);
            deeper.add(field.getKey());
            if (isText(field.getKey(), field.getValue()) && !isPlace(field.getKey(), object)) {
                texts.add(deeper);
            }
            if (field.getValue().isObject()) {
                below.put(deeper, field.getValue());
            }
        }));
        return below;
    }

    /** Returns whether an object has at least one text outside arrays of objects. */
    boolean hasText(JsonNode object) {
        try {
            return !locate(object).path().isEmpty();
        } catch (MalformedDataException several) {
            return true;
        }
    }

    boolean isTextName(String name) {
        String plain = FieldNames.plain(name);
        return name.equals(textName)
                || plain.equals(Field.TEXT.usual())
                || Field.TEXT.others().contains(plain)
                || (TextField.isFormat(name) && otherText.stream().anyMatch(TextField::isFormat))
                || (!otherText.isEmpty()
                        && name.equals(otherText.get(otherText.size() - 1))
                        && !TextField.VALUES.contains(name));
    }

    /** Returns the path of the text that {@link #find} found in this object. */
    List<String> path(JsonNode object) {
        return object.has(textName) ? List.of(textName) : otherText;
    }

    /** Discards the remembered path, which belonged to a wrapper. */
    void forget() {
        otherText = List.of();
        lastPath = "";
        idSearched = false;
    }

    private static boolean isText(String name, JsonNode value) {
        return value.isTextual() || !JsonParagraphs.of(name, value).isEmpty();
    }

    /** Returns whether a field identifies the article or paragraph, and so cannot hold the text. */
    private static boolean isPlace(String name, JsonNode object) {
        List<String> place = List.of(Field.ARTICLE.usual(), Field.PARAGRAPH.usual());
        return place.contains(name) && place.stream().allMatch(object::has);
    }

    static JsonParser parser(String json) throws IOException {
        return JSON.createParser(json);
    }

    static JsonNode tree(String object) {
        try (JsonParser parser = parser(object)) {
            parser.nextToken();
            return JsonTrees.read(parser, () -> JsonTrees.mapper().reader());
        } catch (IOException e) {
            throw broken(e);
        }
    }

    /** Like {@link #tree}, but numbers keep their digits when the tree is written again. */
    static JsonNode exactTree(String object) {
        try (JsonParser parser = parser(object)) {
            parser.nextToken();
            return JsonTrees.read(parser, () -> JsonTrees.mapper()
                    .reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES));
        } catch (IOException e) {
            throw broken(e);
        } catch (NumberFormatException e) {
            return tree(object); // an exponent that only a double accepts, as infinity
        }
    }

    /** Collects the requested fields other than the text, from the top level, the text's object or the metadata. */
    Map<Field, String> others(String object) {
        Map<Field, String> values = new EnumMap<>(Field.class);
        JsonNode root = tree(object);
        add(root.path("metadata"), values);
        add(root.path("meta"), values);
        if (otherText.size() > 1) {
            add(at(root, otherText.subList(0, otherText.size() - 1)), values);
        }
        add(root, values);
        return values;
    }

    /** Returns the field names that the last object used. */
    Map<Field, String> otherNames() {
        return otherNames;
    }

    private void add(JsonNode object, Map<Field, String> values) {
        List<String> among = JsonRows.names(object);
        if (known.size() > MAX_FORMS) {
            known.clear();
        }
        known.computeIfAbsent(among, names::find).forEach((field, index) -> {
            if (field != Field.TEXT) {
                JsonNode found = object.path(among.get(index));
                // An object, such as a description of the category, does not replace a label from the metadata.
                boolean scores = field == Field.LABEL && !values.containsKey(field) && mayBeScores(found);
                (scores ? Optional.of(found.toString()) : value(field, found)).ifPresent(value -> {
                    values.put(field, value);
                    otherNames.put(field, among.get(index));
                });
            }
        });
    }

    /** Returns whether a value is an object, or a list of pairs as Parquet stores a map. The corpus reader parses both. */
    private static boolean mayBeScores(JsonNode found) {
        JsonNode pair = found.path(0);
        return found.isObject()
                || (pair.has("key") && pair.has("value"))
                || (pair.size() == 2
                        && pair.path(0).isTextual()
                        && !pair.path(1).isTextual());
    }

    /** Returns a scalar, or the only element of an array. A list of labels stays JSON, which the corpus reader parses. */
    private static Optional<String> value(Field field, JsonNode found) {
        if (field == Field.LABEL && isLabelList(found)) {
            return Optional.of(found.toString());
        }
        if (found.isArray() && found.size() == 1) {
            return value(field, found.get(0));
        }
        return found.isNull() || !found.isValueNode() ? Optional.empty() : Optional.of(found.asText());
    }

    private static boolean isLabelList(JsonNode found) {
        return found.isArray() ? found.size() != 1 || found.get(0).isTextual() : found.has("choices");
    }
}
