package org.parasift.io.internal.record;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.JsonRows;
import org.parasift.io.internal.json.JsonSpan;
import org.parasift.io.internal.json.JsonStrings;

/**
 * A JSON object that holds a table, as pandas writes one. Its rows are read as objects, and their edits are written back.
 * Immutable.
 *
 * <pre>
 * {"text": {"0": "…", "1": "…"}, "label": {"0": "a", "1": "b"}}      {"text": ["…", "…"], "label": ["a", "b"]}
 * {"columns": ["text", "label"], "data": [["…", "a"], ["…", "b"]]}
 * </pre>
 */
public final class JsonTable {
    private static final String COLUMNS = "columns";
    private static final String DATA = "data";
    private static final String INDEX = "index";

    private final String source;

    /** Whether the table lists its rows under {@code data}, instead of having a member per column. */
    private final boolean isSplit;

    private final List<String> names;
    private final List<String> rows = new ArrayList<>();

    /** A row of a table, counted from 0. */
    public record Row(JsonTable table, int index) {
        public boolean isLast() {
            return index == table.rows.size() - 1;
        }
    }

    /** Reads an object if it is a table; {@code tree} is the parsed {@code source}. */
    public static Optional<JsonTable> of(String source, JsonNode tree, FieldNames fields) {
        List<String> members = JsonRows.names(tree);
        if (fields.find(Field.TEXT, members) >= 0 && isColumns(tree, tree.path(members.getFirst()))) {
            return Optional.of(new JsonTable(source, false, members));
        }
        if (!tree.path(COLUMNS).isArray() || !tree.path(DATA).path(0).isArray()) {
            return Optional.empty();
        }
        List<String> columns =
                tree.path(COLUMNS).valueStream().map(JsonNode::asText).toList();
        boolean isRegular =
                tree.path(DATA).valueStream().allMatch(row -> row.isArray() && row.size() == columns.size());
        return isRegular ? Optional.of(new JsonTable(source, true, columns)) : Optional.empty();
    }

    /** Returns whether all members have the same numeric keys or are arrays of equal length. A single array is a list of paragraphs. */
    private static boolean isColumns(JsonNode object, JsonNode first) {
        List<String> keys = JsonRows.names(first);
        if (!keys.isEmpty() && keys.stream().allMatch(JsonTable::isNumber)) {
            return object.valueStream()
                    .allMatch(column -> JsonRows.names(column).equals(keys));
        }
        return object.size() > 1
                && !first.isEmpty()
                && object.valueStream().allMatch(column -> column.isArray() && column.size() == first.size());
    }

    public static boolean isNumber(String key) {
        return !key.isEmpty() && key.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    private JsonTable(String source, boolean isSplit, List<String> names) {
        this.source = source;
        this.isSplit = isSplit;
        this.names = names;

        Map<String, String> members = members(source);
        List<List<String>> lists = (isSplit ? values(members.getOrDefault(DATA, "[]")) : membersIn(members, names))
                .stream().map(JsonTable::values).toList();
        int count = isSplit ? lists.size() : lists.getFirst().size();
        for (int row = 0; row < count; row++) {
            StringJoiner object = new StringJoiner(", ", "{", "}");
            for (int column = 0; column < names.size(); column++) {
                List<String> list = lists.get(isSplit ? row : column);
                int index = isSplit ? column : row;
                object.add(
                        JsonStrings.quote(names.get(column)) + ": " + (index < list.size() ? list.get(index) : "null"));
            }
            rows.add(object.toString());
        }
    }

    /** Returns each row as an object, whose values are written as in the table. */
    public List<String> rows() {
        return rows;
    }

    /**
     * Writes the table with the values of edited rows.
     *
     * @param edited each row as an object, or empty to leave it out
     * @param added the members that become further columns if a row has them
     */
    public String with(List<Optional<String>> edited, List<String> added) {
        List<Map<String, String>> cells = edited.stream()
                .map(row -> row.map(JsonTable::members).orElse(Map.of()))
                .toList();
        List<String> more = added.stream()
                .filter(name -> !names.contains(name) && cells.stream().anyMatch(row -> row.containsKey(name)))
                .toList();
        IntPredicate stays = row -> edited.get(row).isPresent();
        List<JsonSpan> members = JsonSpan.childrenOf(source);
        IntFunction<String> member = i -> {
            String value = members.get(i).valueIn(source);
            String name = members.get(i).name();
            return isSplit ? splitMember(name, value, cells, more, stays) : column(value, name, cells, stays);
        };
        List<String> columns = isSplit
                ? List.of()
                : more.stream()
                        .map(name -> JsonStrings.quote(name) + ": "
                                + column(members.getFirst().valueIn(source), name, cells, stays))
                        .toList();
        return rewrite(source, _ -> true, member, columns);
    }

    @Override
    public String toString() {
        return source;
    }

    /** Writes a column with the keys and layout of {@code model}. */
    private static String column(String model, String name, List<Map<String, String>> cells, IntPredicate stays) {
        return rewrite(model, stays, row -> cells.get(row).getOrDefault(name, "null"), List.of());
    }

    private String splitMember(
            String name, String value, List<Map<String, String>> cells, List<String> more, IntPredicate stays) {
        if (!value.startsWith("[")) {
            return value;
        }
        List<String> old = values(value);
        return switch (name) {
            case COLUMNS ->
                rewrite(
                        value,
                        _ -> true,
                        old::get,
                        more.stream().map(JsonStrings::quote).toList());
            case INDEX -> old.size() == rows.size() ? rewrite(value, stays, old::get, List.of()) : value;
            case DATA -> rewrite(value, stays, row -> splitRow(old.get(row), cells.get(row), more), List.of());
            default -> value;
        };
    }

    private String splitRow(String row, Map<String, String> cells, List<String> more) {
        List<String> old = values(row);
        // Of columns with the same name, an object keeps only the last.
        IntFunction<String> value =
                i -> names.lastIndexOf(names.get(i)) == i ? cells.getOrDefault(names.get(i), "null") : old.get(i);
        return rewrite(row, _ -> true, value, membersIn(cells, more));
    }

    /** Rewrites an object or array with its own whitespace. Some children stay and get new values, and others are appended. */
    private static String rewrite(
            String container, IntPredicate stays, IntFunction<String> values, List<String> appended) {
        List<JsonSpan> children = JsonSpan.childrenOf(container);
        if (children.isEmpty()) {
            return container;
        }
        String separator = children.size() > 1
                ? container.substring(children.get(0).end(), children.get(1).start())
                : ",";
        StringJoiner rewritten = new StringJoiner(
                separator,
                container.substring(0, children.getFirst().start()),
                container.substring(children.getLast().end()));
        IntStream.range(0, children.size()).filter(stays).forEach(i -> {
            JsonSpan child = children.get(i);
            rewritten.add(container.substring(child.start(), child.valueStart()) + values.apply(i));
        });
        appended.forEach(rewritten::add);
        return rewritten.toString();
    }

    private static Map<String, String> members(String object) {
        Map<String, String> members = new HashMap<>();
        JsonSpan.childrenOf(object).forEach(member -> members.put(member.name(), member.valueIn(object)));
        return members;
    }

    private static List<String> membersIn(Map<String, String> members, List<String> names) {
        return names.stream().map(name -> members.getOrDefault(name, "null")).toList();
    }

    private static List<String> values(String container) {
        return JsonSpan.childrenOf(container).stream()
                .map(child -> child.valueIn(container))
                .toList();
    }
}
