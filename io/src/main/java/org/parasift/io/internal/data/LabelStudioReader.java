package org.parasift.io.internal.data;

import static org.parasift.io.internal.problem.Quoting.quote;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.JsonParagraphs;
import org.parasift.io.internal.field.JsonRows;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.json.JsonSyntax;
import org.parasift.io.internal.json.JsonTrees;
import org.parasift.io.internal.objects.JsonSequence;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.RowSampler;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * Reads a Label Studio JSON export. Each task is a record: its {@code data} holds the text and the other columns, and a
 * {@code Choices}, {@code Taxonomy} or {@code Rating} control holds the label. Ground-truth annotations take precedence;
 * otherwise the most frequent answer wins. Predictions, drafts and cancelled annotations are ignored.
 */
final class LabelStudioReader extends DataReader {
    /** How many bytes are searched for the first annotation. */
    private static final int HEAD = 1 << 20;

    private static final Set<String> CONTROLS = Set.of("choices", "taxonomy", "rating");

    private final JsonSequence tasks;

    /** The names of the classification controls seen so far. */
    private final Set<String> controls = new TreeSet<>();

    private final Map<Field, String> names = new EnumMap<>(Field.class);
    private final RowSampler sampler = new RowSampler(articles, names, this::read, () -> false);
    private boolean hasRegions;
    private long number;

    LabelStudioReader(ByteWindow window, RecordOptions options) {
        super(window, options);
        this.tasks = new JsonSequence(window, options, notices, "");
    }

    /** Returns whether the JSON in the window begins with a task and contains annotation results. */
    static boolean matches(ByteWindow window) throws IOException {
        while (window.size() < HEAD && window.fill()) {}
        String head = window.raw(window.start(), window.end());
        if (!head.contains("\"from_name\"")) {
            return false;
        }
        try (JsonParser parser = JsonSyntax.parser(head)) {
            if (parser.nextToken() == JsonToken.START_ARRAY) {
                parser.nextToken();
            }
            JsonNode task = JsonTrees.mapper().readTree(parser);
            return task != null
                    && task.path("data").isObject()
                    && annotations(task).isArray();
        } catch (IOException notATask) {
            return false;
        }
    }

    @Override
    public @Nullable DataRecord next() throws IOException {
        return sampler.next();
    }

    private @Nullable DataRecord read() throws IOException {
        if (!tasks.advance()) {
            requireControl();
            return null;
        }
        tasks.takeBetween();
        if (tasks.problem().isPresent()) {
            return record(Map.of(), tasks.problem());
        }
        JsonNode task;
        try {
            task = JsonSyntax.tree(decode(tasks.end(), window.offset(window.start()), tasks.line()));
        } catch (MalformedDataException e) {
            return record(Map.of(), Optional.of(e.problem()));
        }
        return task.path("data").isObject()
                ? record(values(task), Optional.empty())
                : record(
                        Map.of(),
                        Optional.of(Problem.of("a Label Studio task without 'data'", "an object with the text")));
    }

    /** Before version 1.0, Label Studio called annotations completions. */
    private static JsonNode annotations(JsonNode task) {
        return task.path(task.has("annotations") ? "annotations" : "completions");
    }

    private Map<Field, String> values(JsonNode task) {
        JsonNode data = task.path("data");
        List<String> keys = JsonRows.names(data);
        Map<Field, String> values = new EnumMap<>(Field.class);
        names.clear();
        options.fields().find(keys).forEach((field, index) -> {
            JsonNode value = data.path(keys.get(index));
            if (value.isValueNode() && !value.isNull()) {
                values.put(field, value.asText());
            }
            names.put(field, keys.get(index));
        });
        String found = names.getOrDefault(Field.TEXT, "");
        // The field that was annotated outranks a crawler's Markdown.
        boolean markdown =
                !options.fields().isNamed(Field.TEXT) && FieldNames.plain(found).endsWith("markdown");
        String key = found.isEmpty() || markdown ? textKey(task, keys) : found;
        JsonNode text = data.path(key);
        String content = text.isContainerNode() ? JsonParagraphs.of(key, text) : text.asText("");
        values.put(Field.TEXT, texts.of(content, tasks.line()));

        List<Map<String, String>> answers = answers(task);
        // A label in the task's data was imported, not annotated, so it counts only if the user names it.
        String label = labelControl();
        if (controls.contains(label) || !options.fields().isNamed(Field.LABEL)) {
            values.remove(Field.LABEL);
            majority(answers, label).ifPresent(answer -> values.put(Field.LABEL, answer));
        }
        for (Field field : List.of(Field.KIND, Field.SURE)) {
            if (controls.contains(options.fields().name(field))) {
                values.put(
                        field, majority(answers, options.fields().name(field)).orElse(""));
            }
        }
        return values;
    }

    /** Finds a text with an unusual name: the field that was annotated, or else the only string. */
    private String textKey(JsonNode task, List<String> keys) {
        List<String> strings = keys.stream()
                .filter(key -> task.path("data").path(key).isTextual())
                .toList();
        Optional<String> annotated = annotations(task).findValuesAsText("to_name").stream()
                .filter(strings::contains)
                .findFirst();
        boolean unannotated = annotations(task).findValue("to_name") == null;
        if (options.fields().isNamed(Field.TEXT) || (annotated.isEmpty() && strings.size() != 1 && !unannotated)) {
            throw new MalformedDataException(
                    tasks.line(), options.fields().missing(Field.TEXT, keys).problem());
        }
        return annotated.orElse(strings.isEmpty() ? "" : strings.getFirst());
    }

    /** Returns the answers of each annotation that counts, by control. */
    private List<Map<String, String>> answers(JsonNode task) {
        List<Map<String, String>> all = new ArrayList<>();
        List<Map<String, String>> groundTruth = new ArrayList<>();
        for (JsonNode annotation : annotations(task)) {
            if (annotation.path("was_cancelled").asBoolean()
                    || annotation.path("skipped").asBoolean()) {
                continue;
            }
            Map<String, String> answers = new HashMap<>();
            for (JsonNode result : annotation.path("result")) {
                String type = result.path("type").asText();
                JsonNode value = result.path("value");
                hasRegions |= value.has("start");
                if (CONTROLS.contains(type) && !value.has("start")) {
                    answers.put(result.path("from_name").asText(), answer(value.path(type)));
                }
            }
            controls.addAll(answers.keySet());
            (annotation.path("ground_truth").asBoolean() ? groundTruth : all).add(answers);
        }
        return groundTruth.isEmpty() ? all : groundTruth;
    }

    /** Converts a rating, a list of choices or a list of taxonomy paths. */
    private static String answer(JsonNode value) {
        Set<String> labels = new TreeSet<>(); // the order of the clicks must not split the vote
        for (JsonNode choice : value) {
            List<String> path = choice.valueStream().map(JsonNode::asText).toList();
            labels.add(choice.isArray() ? String.join(" > ", path) : choice.asText());
        }
        return value.isValueNode() ? value.asText("") : FastTextReader.cell(labels);
    }

    private String labelControl() {
        FieldNames fields = options.fields();
        List<String> candidates = controls.stream()
                .filter(name -> !name.equals(fields.name(Field.KIND)) && !name.equals(fields.name(Field.SURE)))
                .toList();
        if (fields.isNamed(Field.LABEL) || candidates.isEmpty()) {
            return fields.name(Field.LABEL);
        }
        if (candidates.size() > 1) {
            throw new MalformedDataException(
                    tasks.line(),
                    Problem.of(
                                    "Label Studio annotations answer several questions: "
                                            + quote(String.join(", ", candidates)),
                                    "one")
                            .withRemedy(Phrase.of("select it with ").plus(Setting.LABEL_COLUMN)));
        }
        return candidates.getFirst();
    }

    /** Returns the most frequent answer, which is blank if nothing was chosen. A tie or an unannotated task has none. */
    private Optional<String> majority(List<Map<String, String>> answers, String control) {
        if (answers.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Integer> votes = new HashMap<>();
        answers.forEach(answer -> votes.merge(answer.getOrDefault(control, ""), 1, Integer::sum));
        votes.remove("");
        if (votes.size() < 2) {
            return Optional.of(String.join("", votes.keySet()));
        }
        int most = Collections.max(votes.values());
        votes.values().removeIf(count -> count < most);
        boolean tie = votes.size() > 1;
        notices.add(
                "annotations disagree; " + (tie ? "a tie counts as no label" : "used the majority"),
                place(tasks.line()));
        return tie ? Optional.empty() : Optional.of(String.join("", votes.keySet()));
    }

    private void requireControl() {
        if (controls.isEmpty() && !options.fields().isNamed(Field.LABEL)) {
            throw new MalformedDataException(
                    0,
                    "a Label Studio export with " + (hasRegions ? "only span annotations" : "no classified task"),
                    "one label per task, from a Choices, Taxonomy or Rating control");
        }
    }

    private DataRecord record(Map<Field, String> values, Optional<Problem> problem) {
        return new DataRecord(tasks.line(), ++number, values, problem);
    }
}
