package org.parasift.io.internal.field;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.json.ParsedJson;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;

/**
 * Reads the id, text and other fields of the JSON objects of one file. It gives their members to a {@link FieldBinding} by path.
 * The objects around the previous text are searched first, so that a quoted post does not displace the post. Not thread-safe.
 */
public final class JsonFields {
    private static final int MAX_DEPTH = 100;

    /** Together, these members identify the article and the paragraph, and so cannot hold the text. */
    private static final List<String> PLACE = List.of(Field.ARTICLE.usual(), Field.PARAGRAPH.usual());

    /** The number of names, and of sets of names, that are cached. */
    private static final int MAX_CACHED = 1000;

    private final RecordOptions options;
    private final Notices notices;
    private final FieldNames names;
    private final String textName;

    private final Map<String, Boolean> matters = new HashMap<>();
    private final Map<List<List<String>>, FieldBinding> bindings = new HashMap<>();
    private final Map<List<String>, Map<Field, Integer>> known = new HashMap<>();
    private final Map<Field, String> otherNames = new EnumMap<>(Field.class);

    /** The last path that led to a text outside the requested field. */
    private List<String> path = List.of();

    /** The alternative name of the id, or an empty string; null until an object lacks an id. */
    private @Nullable String otherId;

    public JsonFields(RecordOptions options, Notices notices) {
        this.options = options;
        this.notices = notices;
        this.names = options.fields();
        this.textName = names.name(Field.TEXT);
    }

    /** Why an object has no text. */
    public enum Gap {
        NONE,
        ABSENT,
        NULL,
        OBJECT,
        OTHER_TYPE,
        ERROR_RESPONSE
    }

    /**
     * The text of an object and the offsets of its source. The value is null if there is a gap.
     *
     * @param response describes an error response
     */
    record Text(
            @Nullable String value,
            int start,
            int end,
            Gap gap,
            @Nullable Problem response) {
        static Text of(String value, ParsedJson source) {
            return new Text(value, source.start(), source.end(), Gap.NONE, null);
        }

        static Text lacking(Gap gap) {
            return new Text(null, 0, 0, gap, null);
        }
    }

    /**
     * The fields of an object.
     *
     * @param requested whether the text is in the requested field
     * @param members the members among which the text was chosen
     */
    public record Found(
            ParsedJson object,
            @Nullable String id,
            Text content,
            boolean requested,
            Map<List<String>, Member> members) {
        @Nullable
        public String text() {
            return content.value;
        }

        public int start() {
            return content.start;
        }

        public int end() {
            return content.end;
        }

        public boolean has(Gap gap) {
            return content.gap == gap;
        }
    }

    /** A member that is a string or a text in parts, at any depth. */
    record Member(List<String> path, ParsedJson source, String text) {}

    /** Parses a record. Throws {@link MalformedDataException} if the input is not a JSON object. */
    public ParsedJson parse(String json) {
        return ParsedJson.ofObject(json, name -> name.equals(textName) || path.contains(name));
    }

    /** Parses a record, and finds its id and text. */
    public Found find(String json) {
        return find(parse(json));
    }

    /** Finds the id and text. */
    public Found find(ParsedJson object) {
        Found found = findText(object);
        if (!names.isWanted(Field.TEASER) || !TextField.isEmpty(Objects.requireNonNullElse(found.text(), ""))) {
            return found;
        }
        ParsedJson teaser = object;
        for (String name : names.name(Field.TEASER).split("\\.", -1)) {
            teaser = teaser == null ? null : teaser.get(name);
        }
        return teaser == null || !teaser.isString()
                ? found
                : new Found(object, found.id, Text.of(teaser.scalar(), teaser), false, found.members);
    }

    private Found findText(ParsedJson object) {
        ParsedJson requested = object.get(textName);
        Map<List<String>, Member> members = new LinkedHashMap<>();
        if (requested == null) {
            return found(object, search(object, members), Gap.ABSENT, members);
        }
        collect(object, List.of(), _ -> false, members);
        Member own = members.computeIfAbsent(
                List.of(textName), key -> new Member(key, requested, JsonParagraphs.ofText(requested.tree())));
        boolean isText = requested.isString() || !own.text.isEmpty();
        if (!isText && requested.isObject()) {
            members.clear(); // as in {"value": "…", "language": "en"}
            return found(object, searchIn(requested, own.path, members), Gap.OBJECT, members);
        }
        Gap otherwise = requested.isNull() ? Gap.NULL : Gap.OTHER_TYPE;
        Text text = isText ? Text.of(own.text, requested) : Text.lacking(otherwise);
        return new Found(object, id(object), text, isText, members);
    }

    private Found found(ParsedJson object, Optional<Member> chosen, Gap otherwise, Map<List<String>, Member> members) {
        chosen.ifPresent(member -> path = member.path);
        Text text = chosen.map(member -> unlessError(object, member)).orElseGet(() -> Text.lacking(otherwise));
        return new Found(object, id(object), text, false, members);
    }

    /** Finds a text that is not in the requested field, and fills {@code members} with those that were compared. */
    private Optional<Member> search(ParsedJson object, Map<List<String>, Member> members) {
        if (!path.isEmpty() && !isMessage(path)) {
            collect(object, List.of(), inner -> leadsToText(inner) || TextField.isName(inner.getLast()), members);
            members.keySet().removeIf(JsonFields::isMessage);
        }
        Optional<Member> previous = Optional.ofNullable(members.get(path));
        if (previous.isPresent() && !TextField.isEmpty(previous.get().text)) {
            return members.size() == 1 || names.isNamed(Field.TEXT)
                    ? previous
                    : choose(members).or(() -> previous);
        }
        return searchIn(object, List.of(), members).or(() -> previous).or(() -> blocks(object));
    }

    private Optional<Member> searchIn(ParsedJson object, List<String> prefix, Map<List<String>, Member> members) {
        collect(object, prefix, inner -> inner.size() < MAX_DEPTH, members);
        return choose(members);
    }

    private boolean leadsToText(List<String> prefix) {
        return prefix.size() < path.size() && path.subList(0, prefix.size()).equals(prefix);
    }

    private static boolean isMessage(List<String> path) {
        return TextField.isMessage(TextField.telling(path));
    }

    /** Adds the members that may matter, including those of the objects whose paths {@code enters} accepts. */
    private void collect(
            ParsedJson object, List<String> prefix, Predicate<List<String>> enters, Map<List<String>, Member> into) {
        boolean hasPlace = object.get(PLACE.getFirst()) != null && object.get(PLACE.getLast()) != null;
        for (ParsedJson.Member member : object.members()) {
            String name = member.name();
            ParsedJson value = member.value();
            boolean wanted = (value.isString() || value.isArray() || value.isObject())
                    && (cached(matters, name, key -> FieldBinding.matters(names, key)) || path.contains(name))
                    && !(hasPlace && PLACE.contains(name));
            if (wanted || value.isObject()) {
                List<String> inner = new ArrayList<>(prefix);
                inner.add(name);
                String text = !wanted ? "" : value.isString() ? value.scalar() : JsonParagraphs.of(name, value.tree());
                if (value.isString() || !text.isEmpty()) {
                    into.put(inner, new Member(inner, value, text));
                }
                if (value.isObject() && enters.test(inner)) {
                    collect(value, inner, enters, into);
                }
            }
        }
    }

    private Optional<Member> choose(Map<List<String>, Member> members) {
        List<Member> all = List.copyOf(members.values());
        int index = bind(members).text(i -> all.get(i).text);
        return index < 0 ? Optional.empty() : Optional.of(all.get(index));
    }

    private FieldBinding bind(Map<List<String>, Member> members) {
        return cached(bindings, List.copyOf(members.keySet()), paths -> FieldBinding.ofPaths(names, paths));
    }

    private static <K, V> V cached(Map<K, V> cache, K key, Function<K, V> compute) {
        if (cache.size() > MAX_CACHED) {
            cache.clear();
        }
        return cache.computeIfAbsent(key, compute);
    }

    /** Finds the only member whose elements are typed as paragraphs, whatever its name. */
    private Optional<Member> blocks(ParsedJson object) {
        boolean titled = object.get("title") != null || object.get("headline") != null;
        List<Member> found = object.members().stream()
                .filter(member -> member.value().isArray()
                        && JsonParagraphs.isBlocks(member.value().tree(), titled))
                .map(member -> new Member(
                        List.of(member.name()),
                        member.value(),
                        JsonParagraphs.of(member.name(), member.value().tree())))
                .toList();
        return found.stream()
                .findFirst()
                .filter(only -> found.size() == 1 && !only.text.isEmpty() && !names.isNamed(Field.TEXT));
    }

    /** Fails the error response of a web service. */
    private Text unlessError(ParsedJson object, Member chosen) {
        if (!isMessage(chosen.path)) {
            return Text.of(chosen.text, chosen.source);
        }
        IntFunction<String> values = i -> {
            JsonNode value = object.members().get(i).value().tree();
            return value.isContainerNode() && !value.isEmpty() ? value.toString() : value.asText();
        };
        return FieldBinding.error(names, path, chosen.text, object.names(), values)
                .map(error -> new Text(null, 0, 0, Gap.ERROR_RESPONSE, error))
                .orElseGet(() -> Text.of(chosen.text, chosen.source));
    }

    /** Returns the id from the top level, or else from the objects around the text. The first object without one sets its other name. */
    private @Nullable String id(ParsedJson object) {
        String name = names.name(Field.ID);
        String id = scalar(object, name);
        id = id == null && otherId != null && !otherId.isEmpty() ? scalar(object, otherId) : id;
        ParsedJson inner = object;
        for (int i = 0; id == null && inner != null && i < path.size() - 1; i++) {
            inner = inner.get(path.get(i));
            id = inner == null ? null : scalar(inner, name);
        }
        if (id == null && otherId == null) {
            otherId = "";
            List<String> top = object.names();
            int index = names.find(Field.ID, top);
            otherId = index < 0 ? "" : top.get(index);
            return id(object);
        }
        return id;
    }

    private static @Nullable String scalar(ParsedJson object, String name) {
        ParsedJson value = object.get(name);
        return value != null && value.isScalar() ? value.scalar() : null;
    }

    /** Returns why an object has no text, which may be that the search stopped at the depth limit. */
    public Problem failure(Found found) {
        String field = "field '" + textName + "'";
        return switch (found.content.gap) {
            case NONE -> throw new IllegalArgumentException("the object has a text");
            case ABSENT ->
                depth(found.object.tree()) > MAX_DEPTH
                        ? Problem.of("deeply nested objects", "the text within " + MAX_DEPTH + " levels")
                        : Problem.of("no " + field, "the text in it").see(Setting.TEXT_FIELD);
            case NULL -> Problem.of(field + " is null", "the text");
            case OBJECT ->
                Problem.of(field + " is not a string", "the text")
                        .withRemedy("in pandas, use to_json(orient=\"records\")");
            case OTHER_TYPE -> Problem.of(field + " is not a string", "the text");
            case ERROR_RESPONSE -> Objects.requireNonNull(found.content.response);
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
    public String otherText() {
        return String.join(".", path);
    }

    /** The names that lead to the text that was last found, or none if it is in the requested field. */
    List<String> otherPath(Found found) {
        return found.requested ? List.of() : path;
    }

    /** Returns an empty text if the text field, or an object around it, has no value; otherwise {@code missing}. */
    public Found blank(Found missing) {
        ParsedJson value = missing.has(Gap.ERROR_RESPONSE) ? null : inPlaceOfText(missing.object, "", true);
        return value != null && (value.isNullOrNaN() || (value.isArray() && JsonParagraphs.isEmpty(value.tree())))
                ? new Found(missing.object, missing.id, Text.of("", value), missing.requested, missing.members)
                : missing;
    }

    /** Returns the first value on the way to a text that is not an object; {@code known} says that the prefix has only text names. */
    private @Nullable ParsedJson inPlaceOfText(ParsedJson object, String prefix, boolean known) {
        for (ParsedJson.Member member : object.members()) {
            String inner = prefix + member.name() + ".";
            boolean stillKnown = known && names.isTextName(member.name());
            if (stillKnown || (textName + ".").startsWith(inner) || (otherText() + ".").startsWith(inner)) {
                ParsedJson value =
                        member.value().isObject() ? inPlaceOfText(member.value(), inner, stillKnown) : member.value();
                if (value != null) {
                    return value;
                }
            }
        }
        return null;
    }

    /** Compares the fields of an object with its other members; see {@link FieldBinding#check}. */
    public void check(Found found, Map<Field, String> values, long line) {
        if (found.members.size() > 1) {
            List<Member> all = List.copyOf(found.members.values());
            bind(found.members)
                    .check(values, otherNames, i -> all.get(i).text)
                    .ifPresent(warning -> notices.add(warning, options.place(line)));
        }
    }

    /** Returns whether an object has at least one text outside arrays of objects. */
    public boolean hasText(JsonNode object) {
        try {
            ParsedJson parsed = new ParsedJson(object);
            return searchIn(parsed, List.of(), new LinkedHashMap<>())
                    .or(() -> blocks(parsed))
                    .isPresent();
        } catch (MalformedDataException several) {
            return true;
        }
    }

    public boolean isTextName(String name) {
        return name.equals(textName)
                || TextField.isKnown(name)
                || (TextField.isFormat(name) && path.stream().anyMatch(TextField::isFormat))
                || (!path.isEmpty() && name.equals(path.getLast()) && !TextField.VALUES.contains(name));
    }

    /** Returns the path of the text that {@link #find} found in this object. */
    public List<String> path(JsonNode object) {
        return object.has(textName) ? List.of(textName) : path;
    }

    /** Discards the remembered path, which belonged to a wrapper. */
    public void forget() {
        path = List.of();
        otherId = null;
    }

    /** Collects the requested fields other than the text, from the top level, the text's object or the metadata. */
    public Map<Field, String> others(Found found) {
        Map<Field, String> values = new EnumMap<>(Field.class);
        JsonNode root = found.object.tree();
        add(root.path("metadata"), values);
        add(root.path("meta"), values);
        if (path.size() > 1) {
            add(at(root, path.subList(0, path.size() - 1)), values);
        }
        add(root, values);
        addArticleId(root, values);
        String label = names.name(Field.LABEL);
        if (!values.containsKey(Field.LABEL) && label.contains(".")) {
            JsonNode nested = at(root, List.of(label.split("\\.", -1)));
            add(JsonNodeFactory.instance.objectNode().set(label, nested), values);
        }
        return values;
    }

    /** Returns the value that these names lead to, or a missing node. */
    private static JsonNode at(JsonNode root, List<String> path) {
        return path.isEmpty() ? root : at(root.path(path.getFirst()), path.subList(1, path.size()));
    }

    /** Reads {@code "article": {"id": …}}, unless that object holds the text and so is the record itself. */
    private void addArticleId(JsonNode root, Map<Field, String> values) {
        String name = names.name(Field.ARTICLE);
        if (names.isWanted(Field.ARTICLE) && !path.contains(name)) {
            value(Field.ARTICLE, root.path(name).path(Field.ID.usual())).ifPresent(id -> {
                values.put(Field.ARTICLE, id);
                otherNames.put(Field.ARTICLE, name);
            });
        }
    }

    /** Returns the field names that the last object used. */
    public Map<Field, String> otherNames() {
        return otherNames;
    }

    private void add(JsonNode object, Map<Field, String> values) {
        List<String> among = JsonRows.names(object);
        cached(known, among, names::find).forEach((field, index) -> {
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
