package org.parasift.io.internal.write;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Outcome;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.json.JsonWriter;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.record.SourceRecord;
import org.parasift.io.internal.record.TableRow;

/** Formats records as JSONL. Input fields are unchanged, and all results go into the field {@code parasift}. */
public final class JsonRecords {
    private static final String OURS = JsonEdits.RESULTS;
    private static final String ROWS = "rows";

    private JsonRecords() {}

    /** Starts the result for a record, with the metadata that a web page declares. */
    public static JsonWriter ok(InputDocument.Text document) {
        JsonWriter ours = new JsonWriter().put("id", document.id()).put("status", "ok");
        document.origin().markup().ifPresent(page -> page.metadata().fields().forEach(ours::put));
        return ours;
    }

    /** Adds the article's outcome unless it is the default. */
    public static JsonWriter withOutcome(JsonWriter ours, Outcome outcome) {
        return outcome == Outcome.USUAL ? ours : ours.put("outcome", outcome.field());
    }

    /** Adds the outcome and, if the model reports them, the topic, its probability and the language. */
    public static JsonWriter withArticleResult(JsonWriter ours, CleanedArticle result) {
        withOutcome(ours, result.outcome());
        result.topic().ifPresent(topic -> {
            OptionalDouble probability = topic.probability();
            String value = probability.isPresent() ? NumberFormats.probability(probability.getAsDouble()) : "null";
            ours.put("topic", topic.status().field()).putJson("topic_probability", value);
        });
        if (result.topic().isPresent() || !result.language().equals(LanguageDetector.UNKNOWN)) {
            ours.put("detected_language", result.language()); // "language" is the one that a web page declares
        }
        return ours;
    }

    /** Returns the results of cleaning a record. */
    static JsonWriter results(InputDocument.Text document, CleanedArticle result, Optional<String> duplicateOf) {
        JsonWriter ours = withArticleResult(ok(document).put("removed", Removals.count(result)), result);
        return withDuplicate(ours, duplicateOf);
    }

    /** Formats a record that was only compared with the earlier ones, without its text. */
    public static String compared(InputDocument.Text document, Optional<String> duplicateOf) {
        return done(document, Optional.of(""), withDuplicate(ok(document), duplicateOf));
    }

    private static JsonWriter withDuplicate(JsonWriter ours, Optional<String> duplicateOf) {
        return duplicateOf.map(id -> ours.put("duplicate_of", id)).orElse(ours);
    }

    /** Formats a record without changes or results. One that is neither an object nor a row has its id and text. */
    static String original(InputDocument.Text document) {
        Origin origin = document.origin();
        List<? extends SourceRecord> records =
                origin.json().isPresent() ? origin.records() : RegularTable.rows(document);
        return records.stream()
                .map(record ->
                        (record instanceof JsonObject json ? json.withKey(json.line()) : of(DataRecord.asRow(record)))
                                + "\n")
                .collect(Collectors.joining());
    }

    /** Formats a processed record as one line, replacing its text if one is given. */
    public static String done(InputDocument.Text document, Optional<String> text, JsonWriter ours) {
        Origin origin = document.origin();
        return origin.json()
                        .filter(_ -> origin.paragraphs().isEmpty())
                        .map(json -> json.withKey(JsonEdits.apply(json, text, ours.toString())))
                        .orElseGet(() -> converted(document, text, ours.toString()))
                + "\n";
    }

    /** Formats a record that is not one JSON object as an object. */
    static String converted(InputDocument document, Edit edit) {
        return converted(document, edit.cleaned().map(Edit.Cleaned::text), edit.results());
    }

    private static String converted(InputDocument document, Optional<String> text, String results) {
        Origin origin = document.origin();
        boolean paragraphs = !origin.paragraphs().isEmpty();
        Map<String, String> members = origin.row()
                .filter(_ -> !paragraphs)
                .map(row -> members(row, text))
                .orElseGet(LinkedHashMap::new);
        // Programs rely on id and text, whatever the columns are called.
        members.putIfAbsent("id", JsonObject.quote(document.ownId()));
        text.ifPresent(cleaned -> members.computeIfAbsent("text", key -> JsonObject.quote(cleaned)));
        if (paragraphs) {
            boolean hasFailed = document instanceof InputDocument.Failed;
            members.put(ROWS, hasFailed ? withTexts(origin.records()) : withoutTexts(origin.records()));
        }
        String displaced = members.put(OURS, results);
        if (displaced != null) {
            members.put(JsonEdits.displacedName(members.keySet()), displaced);
        }
        return object(members);
    }

    /** Formats a row as a JSON object. */
    public static String of(TableRow row) {
        return object(members(row, Optional.empty()));
    }

    private static Map<String, String> members(TableRow row, Optional<String> text) {
        Map<String, String> members = new LinkedHashMap<>();
        for (String key : row.header().keys()) {
            int i = members.size();
            boolean replaced = i == row.header().text() && text.isPresent();
            if (replaced || row.literals().isEmpty()) {
                members.put(key, JsonObject.quote(replaced ? text.get() : row.cell(i)));
            } else {
                members.put(key, row.literals().get(i));
            }
        }
        return members;
    }

    /** Formats the rows of an article as an object that lists their columns besides the text. */
    public static String ofParagraphs(List<SourceRecord> rows) {
        return object(Map.of(ROWS, withoutTexts(rows)));
    }

    private static String withTexts(List<SourceRecord> rows) {
        return rows.stream().map(row -> of(DataRecord.asRow(row))).toList().toString();
    }

    private static String withoutTexts(List<SourceRecord> rows) {
        return rows.stream()
                .map(row -> withoutText(DataRecord.asRow(row)))
                .toList()
                .toString();
    }

    private static String withoutText(TableRow row) {
        Map<String, String> members = members(row, Optional.of(""));
        members.remove(row.header().keys().get(row.header().text()));
        return object(members);
    }

    private static String object(Map<String, String> members) {
        return members.entrySet().stream()
                .map(member -> JsonObject.quote(member.getKey()) + ": " + member.getValue())
                .collect(Collectors.joining(", ", "{", "}"));
    }

    /** Formats a record that could not be processed. */
    public static String failed(String id, String reason) {
        return placeholder(id, error(id, reason).toString()) + "\n";
    }

    /** Formats the object that takes the place of a record whose fields are unknown. */
    static String placeholder(String id, String results) {
        return new JsonWriter().put("id", id).putJson(OURS, results).toString();
    }

    /** Creates the edit of a record that could not be processed. */
    static Edit failure(InputDocument.Failed failure, List<String> cells) {
        return Edit.adding(error(failure.id(), failure.reason()).toString(), cells);
    }

    private static JsonWriter error(String id, String reason) {
        return new JsonWriter().put("id", id).put("status", "error").put("reason", reason);
    }
}
