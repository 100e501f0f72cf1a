package org.parasift.io.internal.write;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.document.Remainder;
import org.parasift.io.internal.json.JsonGaps;
import org.parasift.io.internal.objects.JsonReader;
import org.parasift.io.internal.record.BrokenJson;
import org.parasift.io.internal.record.JsonExcerpt;
import org.parasift.io.internal.record.JsonExcerpt.Layout;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.record.JsonRecord;
import org.parasift.io.internal.record.JsonTable;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.stream.Notices;
import org.parasift.io.internal.write.JsonFrames.Mode;

/** Writes records as JSON or JSON Lines. An object of the input is edited, and any other record is converted. */
final class JsonOutput implements RecordWriter {
    private final OutputTarget target;
    private final JsonFrames frames;
    private final RowOrder order = new RowOrder();

    /** The edited rows of a table in one object, which is written with its last row. */
    private final List<Optional<String>> tableRows = new ArrayList<>();

    private volatile boolean hasRecord;
    private boolean hasLastRecord;

    JsonOutput(OutputTarget target) {
        this.target = target;
        this.frames = new JsonFrames(target.format() == OutputFormat.JSON);
    }

    @Override
    public Supplier<String> prepare(InputDocument document, Edit edit) {
        hasRecord = true;
        Origin origin = document.origin();
        if (target.scope() == OutputTarget.Scope.ONE_RECORD) {
            String file = edit.omits() ? "" : ownFile(document, edit);
            return () -> file;
        }
        if (!isJson(origin)) {
            String line = edit.omits() ? "" : JsonRecords.converted(document, edit);
            return () -> line.isEmpty() ? "" : frames.add(line);
        }
        List<Supplier<String>> records = new ArrayList<>();
        for (int i = 0; i < origin.records().size(); i++) {
            records.add(prepare(document, i, edit));
        }
        return () -> order.addAll(origin, records);
    }

    private static boolean isJson(Origin origin) {
        return origin.first().orElse(null) instanceof JsonRecord;
    }

    /** Formats a record for a file of its own. The objects of an article are an array there, or a line each. */
    private String ownFile(InputDocument document, Edit edit) {
        Origin origin = document.origin();
        if (!isJson(origin)) {
            return JsonRecords.converted(document, edit) + "\n";
        }
        JsonFrames own = new JsonFrames(
                target.format() == OutputFormat.JSON && !origin.paragraphs().isEmpty());
        StringBuilder file = new StringBuilder();
        for (int i = 0; i < origin.records().size(); i++) {
            file.append(own.add(value(document, i, edit, Mode.RECORDS)));
        }
        return file.append(own.end("")).toString();
    }

    private Supplier<String> prepare(InputDocument document, int index, Edit edit) {
        JsonRecord record = (JsonRecord) document.origin().records().get(index);
        // The mark of another charset would only keep many JSON parsers from reading the output.
        JsonExcerpt excerpt = document.origin().encoding().isEmpty()
                ? record.excerpt()
                : record.excerpt().withoutMark();
        Mode mode = mode(document.origin(), excerpt);
        Optional<String> value = edit.omits() ? Optional.empty() : Optional.of(value(document, index, edit, mode));
        return () -> {
            hasLastRecord = excerpt.place() != JsonExcerpt.Place.OTHER;
            if (record instanceof BrokenJson broken) {
                return frames.replace(broken.in(excerpt), mode, value.orElseThrow());
            }
            return record instanceof JsonObject object
                            && mode != Mode.RECORDS
                            && object.tableRow().isPresent()
                    ? addRow(object.tableRow().get(), excerpt, mode, value)
                    : frames.add(excerpt, mode, value);
        };
    }

    private Mode mode(Origin origin, JsonExcerpt excerpt) {
        if (target.copies(origin, excerpt.layout())) {
            return Mode.COPY;
        }
        return target.keepsWrappers(origin, excerpt.layout()) ? Mode.WRAPPERS : Mode.RECORDS;
    }

    /** Returns one of a document's records with its edits. */
    private static String value(InputDocument document, int index, Edit edit, Mode mode) {
        Origin origin = document.origin();
        if (!(origin.records().get(index) instanceof JsonObject object)) {
            return JsonRecords.placeholder(document.id(), edit.results());
        }
        boolean keepsLines = mode == Mode.COPY && object.tableRow().isEmpty();
        String edited =
                JsonEdits.apply(object, keepsLines ? object.excerpt().body() : object.line(), origin, index, edit);
        return mode == Mode.RECORDS ? object.withKey(edited) : edited;
    }

    private String addRow(JsonTable.Row row, JsonExcerpt excerpt, Mode mode, Optional<String> value) {
        tableRows.add(value);
        if (!row.isLast()) {
            return "";
        }
        String table = row.table().with(tableRows, List.of(JsonEdits.DISPLACED, JsonEdits.RESULTS));
        tableRows.clear();
        return frames.add(excerpt, mode, Optional.of(mode == Mode.COPY ? table : JsonObject.onOneLine(table)));
    }

    @Override
    public boolean remembers(InputDocument document, boolean mayOmit) {
        Origin origin = document.origin();
        if (order.wouldWait(origin)
                || origin.json().flatMap(JsonObject::tableRow).isPresent()) {
            return true;
        }
        // Whether a comma precedes a record depends on whether those before it were left out.
        return mayOmit
                && (frames.lacksValue()
                        || origin.records().stream()
                                .anyMatch(record -> record instanceof JsonRecord json
                                        && JsonFrames.opensContainer(json.excerpt())));
    }

    @Override
    public String end(Optional<TableRow.Header> header, Remainder rest) {
        // The lines of a table are not JSON, even if they have brackets.
        String text = rest.tableLines().isPresent() ? "" : rest.text();
        if (!hasRecord && !text.isBlank()) {
            Layout layout = JsonGaps.lastTokenIf(text, ']') < 0 ? Layout.RECORD_LINES : Layout.DOCUMENT;
            if (target.copies(rest.origin(), layout)) {
                return frames.copy(rest.origin().encoding().isEmpty() ? text : text.replaceFirst("^\uFEFF", ""));
            }
        }
        return order.flush() + frames.end(text);
    }

    /** Returns whether the last record of a file has been written. */
    boolean hasLastRecord() {
        return hasLastRecord;
    }

    /** Removes the warning about the fields of wrappers if the output has them. */
    void correct(Notices notices) {
        if (!frames.hasDroppedWrapper()) {
            notices.retract(JsonReader.WRAPPER_FIELDS);
        }
    }
}
