package org.parasift.io.internal.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds the id, text and other fields in the JSON objects of one file. The text is in the requested field, or else in the one
 * that {@link TextField} chooses. The previous object's path is tried first. Not thread-safe.
 */
final class JsonFields {
    /** The number of distinct sets of member names that are cached. */
    private static final int MAX_FORMS = 1000;

    private final FieldNames names;
    private final String textName;
    private final String idName;

    /** Where the last search found a text. */
    private TextLocation location = TextLocation.NONE;

    private @Nullable String otherId;
    private boolean idSearched;
    private final Map<Field, String> otherNames = new EnumMap<>(Field.class);
    private final Map<List<String>, Map<Field, Integer>> known = new HashMap<>();

    private final UnusedFields unused;

    /** The last path that led to a text. */
    private String lastPath = "";

    JsonFields(FieldNames names, UnusedFields unused) {
        this.unused = unused;
        this.names = names;
        this.textName = names.name(Field.TEXT);
        this.idName = names.name(Field.ID);
    }

    /** Why an object has no text. */
    enum Problem {
        NONE,
        ABSENT,
        NULL,
        OBJECT,
        OTHER_TYPE,
        ERROR_RESPONSE
    }

    /**
     * The text of an object and the offsets of its source. The value is null if there is a problem.
     *
     * @param response describes an error response
     */
    record Text(@Nullable String value, int start, int end, Problem problem, String response) {
        static Text of(String value, ParsedJson source) {
            return new Text(value, source.start(), source.end(), Problem.NONE, "");
        }

        static Text lacking(Problem problem) {
            return new Text(null, 0, 0, problem, "");
        }
    }

    /**
     * The fields of an object.
     *
     * @param requested whether the text is in the requested field
     * @param watched the members that {@link UnusedFields} examines
     */
    record Found(
            ParsedJson object, @Nullable String id, Text content, boolean requested, Map<String, ParsedJson> watched) {
        @Nullable
        String text() {
            return content.value;
        }

        int start() {
            return content.start;
        }

        int end() {
            return content.end;
        }

        boolean has(Problem problem) {
            return content.problem == problem;
        }
    }

    /** Parses a record. Throws {@link MalformedDataException} if the input is not a JSON object. */
    ParsedJson parse(String json) {
        return ParsedJson.ofObject(
                json, name -> name.equals(textName) || location.path().contains(name));
    }

    /** Parses a record, and finds its id and text. */
    Found find(String json) {
        return find(parse(json));
    }

    /** Finds the id and text. */
    Found find(ParsedJson object) {
        if (location.provisional()) {
            location = new TextLocation(List.of(), true);
        }
        Members members = new Members(object);
        Text text = members.text();
        if (members.needSearch()) {
            location = TextLocation.in(object.tree(), names);
            members = location.path().isEmpty() ? members : new Members(object);
            text = unlessError(object.tree(), members.text());
            lastPath = text.value == null ? lastPath : otherText();
        } else if (text.problem == Problem.OBJECT) {
            location = insideTextField(object.tree());
            members = new Members(object);
            text = members.text();
        }
        if (members.id() == null && learnIdName(object)) {
            members = new Members(object);
        }
        return new Found(object, members.id(), text, members.inRequestedField.value != null, members.watched);
    }

    /** Searches a text field that is an object, such as {@code {"value": "…", "language": "en"}}. */
    private TextLocation insideTextField(JsonNode root) {
        JsonNode alone = JsonNodeFactory.instance.objectNode().set(textName, root.get(textName));
        List<String> path = TextLocation.in(alone, names).path();
        return new TextLocation(path.size() > 1 ? path : List.of(), location.provisional());
    }

    /** Looks for an id under another name, in the first object that lacks one. Returns whether it found one. */
    private boolean learnIdName(ParsedJson object) {
        if (idSearched) {
            return false;
        }
        idSearched = true;
        List<String> top = JsonRows.names(object.tree());
        int index = names.find(Field.ID, top);
        otherId = index < 0 ? null : top.get(index);
        return index >= 0;
    }

    /** Returns why an object has no text, which may be that the search stopped at the depth limit. */
    String failure(Found found) {
        String field = "field '" + textName + "'";
        return switch (found.content.problem) {
            case NONE -> "";
            case ABSENT ->
                depth(found.object.tree()) > TextLocation.MAX_DEPTH
                        ? "deeply nested objects (expected the text within " + TextLocation.MAX_DEPTH + " levels)"
                        : "no " + field + " (expected the text in it; see --text-field)";
            case NULL -> field + " is null (expected the text)";
            case OBJECT -> field + " is not a string (expected the text; in pandas, use to_json(orient=\"records\"))";
            case OTHER_TYPE -> field + " is not a string (expected the text)";
            case ERROR_RESPONSE -> found.content.response;
        };
    }

    private static int depth(JsonNode node) {
        int deepest = 0;
        for (JsonNode child : node) {
            deepest = Math.max(deepest, depth(child));
        }
        return node.isObject() ? deepest + 1 : deepest;
    }

    /** The text's field name if it differs from the requested one, or an empty string. */
    String otherText() {
        return String.join(".", location.path());
    }

    /** The names that lead to the text that was last found, or none if it is in the requested field. */
    List<String> otherPath(Found found) {
        return found.requested ? List.of() : location.path();
    }

    /** Fails the error response of a web service. Labelled records are never responses. */
    private Text unlessError(JsonNode root, Text found) {
        String text = found.value;
        if (text == null || location.path().isEmpty() || names.isNamed(Field.TEXT) || names.isWanted(Field.LABEL)) {
            return found;
        }
        List<String> members = JsonRows.names(root);
        IntFunction<String> values = i -> {
            JsonNode value = root.path(members.get(i));
            return value.isContainerNode() && !value.isEmpty() ? value.toString() : value.asText();
        };
        return TextField.error(location.path(), text, members, values)
                .map(error -> new Text(null, 0, 0, Problem.ERROR_RESPONSE, error))
                .orElse(found);
    }

    /** Returns an empty text if the text field, or an object around it, has no value; otherwise {@code missing}. */
    Found blank(Found missing) {
        ParsedJson value = missing.has(Problem.ERROR_RESPONSE) ? null : inPlaceOfText(missing.object, "", true);
        return value != null && (value.isNullOrNaN() || (value.isArray() && JsonParagraphs.isEmpty(value.tree())))
                ? new Found(missing.object, missing.id, Text.of("", value), missing.requested, missing.watched)
                : missing;
    }

    /** Returns the first value on the way to a text that is not an object; {@code known} says that the prefix has only text names. */
    private @Nullable ParsedJson inPlaceOfText(ParsedJson object, String prefix, boolean known) {
        for (ParsedJson.Member member : object.members()) {
            String path = prefix + member.name() + ".";
            boolean stillKnown = known && names.isTextName(member.name());
            if (stillKnown || (textName + ".").startsWith(path) || (lastPath + ".").startsWith(path)) {
                ParsedJson value =
                        member.value().isObject() ? inPlaceOfText(member.value(), path, stillKnown) : member.value();
                if (value != null) {
                    return value;
                }
            }
        }
        return null;
    }

    /** Compares the fields of an object with its other members; see {@link UnusedFields}. */
    void check(Found found, Map<Field, String> values, long line) {
        UnaryOperator<String> text = name -> JsonParagraphs.ofText(
                Objects.requireNonNull(found.watched.get(name)).tree());
        unused.check(values, otherNames, found.watched.keySet(), text, line);
    }

    /** What an object has in the requested fields and at the current {@link #location}. */
    private final class Members {
        private final List<String> path = location.path();
        private final Map<String, ParsedJson> watched = new LinkedHashMap<>();
        private Text inRequestedField = Text.lacking(Problem.ABSENT);
        private Text atPath = Text.lacking(Problem.ABSENT);
        private @Nullable String id;
        private @Nullable String innerId;

        /** Whether a text is nearer than the one at the path. */
        private boolean outranked;

        Members(ParsedJson object) {
            read(object, 0);
        }

        Text text() {
            return inRequestedField.problem == Problem.ABSENT ? atPath : inRequestedField;
        }

        @Nullable
        String id() {
            return id != null ? id : innerId;
        }

        /** Returns whether the text may be somewhere else. */
        boolean needSearch() {
            return inRequestedField.problem == Problem.ABSENT
                    && (atPath.value == null || outranked || TextField.isEmpty(atPath.value));
        }

        private void read(ParsedJson object, int depth) {
            boolean pathContinues = depth + 1 < path.size();
            for (ParsedJson.Member member : object.members()) {
                String name = member.name();
                ParsedJson value = member.value();
                boolean onPath = depth < path.size() && name.equals(path.get(depth));
                outranked |= pathContinues
                        && !onPath
                        && !value.isNull()
                        && TextField.isName(name)
                        && !TextField.isMessage(name);
                if (onPath && pathContinues && value.isObject()) {
                    read(value, depth + 1);
                } else if (depth == 0 && name.equals(textName)) {
                    Problem otherwise =
                            value.isNull() ? Problem.NULL : value.isObject() ? Problem.OBJECT : Problem.OTHER_TYPE;
                    inRequestedField = textIn(value, JsonParagraphs::ofText, otherwise);
                } else if (!onPath) {
                    readOther(name, value, depth);
                } else if (!pathContinues) {
                    atPath = textIn(value, parts -> JsonParagraphs.of(name, parts), Problem.ABSENT);
                }
            }
        }

        private void readOther(String name, ParsedJson value, int depth) {
            if (depth > 0) {
                innerId = value.isScalar() && name.equals(idName) ? value.scalar() : innerId;
            } else if (name.equals(idName) || name.equals(otherId)) {
                id = value.isScalar() && (id == null || name.equals(idName)) ? value.scalar() : id;
            } else if ((value.isString() || value.isArray()) && unused.matters(name)) {
                watched.put(name, value);
            }
        }
    }

    /** Reads a string, or joins a text that is stored in parts. */
    private static Text textIn(ParsedJson value, Function<JsonNode, String> join, Problem otherwise) {
        if (value.isString()) {
            return Text.of(value.scalar(), value);
        }
        String joined = join.apply(value.tree());
        return joined.isEmpty() ? Text.lacking(otherwise) : Text.of(joined, value);
    }

    /** Returns whether an object has at least one text outside arrays of objects. */
    boolean hasText(JsonNode object) {
        try {
            return !TextLocation.in(object, names).path().isEmpty();
        } catch (MalformedDataException several) {
            return true;
        }
    }

    boolean isTextName(String name) {
        String plain = FieldNames.plain(name);
        return name.equals(textName)
                || plain.equals(Field.TEXT.usual())
                || Field.TEXT.others().contains(plain)
                || (TextField.isFormat(name) && location.path().stream().anyMatch(TextField::isFormat))
                || (!location.path().isEmpty()
                        && name.equals(location.path().getLast())
                        && !TextField.VALUES.contains(name));
    }

    /** Returns the path of the text that {@link #find} found in this object. */
    List<String> path(JsonNode object) {
        return object.has(textName) ? List.of(textName) : location.path();
    }

    /** Discards the remembered path, which belonged to a wrapper. */
    void forget() {
        location = new TextLocation(List.of(), location.provisional());
        lastPath = "";
        idSearched = false;
    }

    /** Collects the requested fields other than the text, from the top level, the text's object or the metadata. */
    Map<Field, String> others(Found found) {
        Map<Field, String> values = new EnumMap<>(Field.class);
        JsonNode root = found.object.tree();
        add(root.path("metadata"), values);
        add(root.path("meta"), values);
        if (location.path().size() > 1) {
            add(TextLocation.at(root, location.path().subList(0, location.path().size() - 1)), values);
        }
        add(root, values);
        addArticleId(root, values);
        String label = names.name(Field.LABEL);
        if (!values.containsKey(Field.LABEL) && label.contains(".")) {
            JsonNode nested = TextLocation.at(root, List.of(label.split("\\.", -1)));
            add(JsonNodeFactory.instance.objectNode().set(label, nested), values);
        }
        return values;
    }

    /** Reads {@code "article": {"id": …}}, unless that object holds the text and so is the record itself. */
    private void addArticleId(JsonNode root, Map<Field, String> values) {
        String name = names.name(Field.ARTICLE);
        if (names.isWanted(Field.ARTICLE) && !location.path().contains(name)) {
            value(Field.ARTICLE, root.path(name).path(Field.ID.usual())).ifPresent(id -> {
                values.put(Field.ARTICLE, id);
                otherNames.put(Field.ARTICLE, name);
            });
        }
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
