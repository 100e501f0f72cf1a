package org.parasift.io.internal.data;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads all members of JSON records whose text field is not known yet. */
public final class JsonMembers {
    private static final int MAX_DEPTH = 4;

    private JsonMembers() {}

    /** Passes on the values of each readable record by path, such as {@code meta.topic}. */
    static void read(ByteWindow window, RecordOptions options, Consumer<Map<String, String>> records)
            throws IOException {
        JsonSequence objects = new JsonSequence(window, options, new Notices(), "");
        List<JsonNode> first = new ArrayList<>();
        long count = 0;
        while (objects.advance()) {
            objects.takeBetween();
            Optional<JsonNode> object = objects.problem().isEmpty() ? parse(window, objects.end()) : Optional.empty();
            if (count++ == 0) {
                object.ifPresent(first::add); // it may turn out to hold all records
            } else {
                first.forEach(record -> records.accept(values(record)));
                first.clear();
                object.map(JsonMembers::values).ifPresent(records);
            }
        }
        first.stream().flatMap(JsonMembers::recordsIn).map(JsonMembers::values).forEach(records);
    }

    private static Optional<JsonNode> parse(ByteWindow window, int end) {
        try {
            return Optional.of(JsonSyntax.tree(TextDecoder.replacing().decode(window.bytes(), window.start(), end, 0)));
        } catch (MalformedDataException e) {
            return Optional.empty(); // the reader of the records reports it
        }
    }

    /** Returns the records in the only object of a file: a table of pandas, records by key, or a wrapped list. */
    private static Stream<? extends JsonNode> recordsIn(JsonNode object) {
        String anyColumn = JsonRows.names(object).stream().findFirst().orElse("");
        Optional<JsonTable> table =
                JsonTable.of(object.toString(), object, new FieldNames(Map.of(Field.TEXT, anyColumn)));
        if (table.isPresent()) {
            return table.get().rows().stream().map(JsonSyntax::tree);
        }
        if (object.valueStream().allMatch(JsonNode::isObject)) {
            return object.valueStream();
        }
        return object.valueStream()
                .filter(member -> member.path(0).isObject())
                .max(Comparator.comparingInt(JsonNode::size))
                .map(JsonNode::valueStream)
                .orElseGet(() -> Stream.of(object));
    }

    /** Returns the values of a record by path. A text in parts is joined. */
    public static Map<String, String> values(JsonNode record) {
        Map<String, String> values = new LinkedHashMap<>();
        add(record, "", 1, values);
        return values;
    }

    private static void add(JsonNode object, String prefix, int depth, Map<String, String> values) {
        for (Map.Entry<String, JsonNode> member : object.properties()) {
            String path = prefix + member.getKey();
            JsonNode value = member.getValue();
            String joined = TextField.isKnown(member.getKey()) ? JsonParagraphs.of(member.getKey(), value) : "";
            if (!joined.isEmpty()) {
                values.put(path, joined);
            } else if (!value.isObject() || isScores(value)) {
                values.put(path, value.isContainerNode() ? value.toString() : value.asText(""));
            }
            if (value.isObject() && depth < MAX_DEPTH) {
                add(value, path + ".", depth + 1, values);
            }
        }
    }

    private static boolean isScores(JsonNode object) {
        return object.size() > 1
                && object.valueStream()
                        .allMatch(score -> score.isBoolean() || (score.isNumber() && score.asDouble() <= 1));
    }
}
