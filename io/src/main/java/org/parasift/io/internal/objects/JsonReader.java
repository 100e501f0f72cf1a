package org.parasift.io.internal.objects;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.field.JsonFields;
import org.parasift.io.internal.field.JsonFields.Gap;
import org.parasift.io.internal.field.JsonRows;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.json.JsonSyntax;
import org.parasift.io.internal.json.ParsedJson;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.record.BrokenJson;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.JsonExcerpt;
import org.parasift.io.internal.record.JsonExcerpt.Layout;
import org.parasift.io.internal.record.JsonExcerpt.Place;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.record.JsonRecord;
import org.parasift.io.internal.record.JsonTable;
import org.parasift.io.internal.record.RowSampler;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.TextDecoder;

/**
 * Reads JSON objects, whether one per line, pretty-printed, or nested in arrays and wrappers. A broken line becomes a
 * failed record. Each record has its {@link JsonExcerpt}, so that the file can be written with edits, and restored.
 */
public final class JsonReader extends DataReader {
    /** The warning about a wrapper, which applies only if its records are written without it. */
    public static final String WRAPPER_FIELDS = JsonWrappers.OWN_FIELDS;

    /** The number of objects that may describe an export before its first wrapper. */
    private static final int MAX_DESCRIPTIONS = 10;

    private final JsonSequence objects;
    private final JsonFields fields;
    private final JsonWrappers wrappers;
    private final JsonExcerpts excerpts;
    private final ObjectRecords records;
    private final RowSampler sampler;

    /** Decodes lines on trial, so it must not count replaced bytes. */
    private final TextDecoder strict = new TextDecoder(Optional.empty(), false);

    /** The current object, if it was parsed as a whole line. */
    private @Nullable ParsedJson parsedLine;

    /** The records that are read but not yet returned: the rows of a table, and objects without a text. */
    private final Deque<DataRecord> ready = new ArrayDeque<>();

    /** The leading objects that have no text. They describe the articles if a wrapper follows, and fail otherwise. */
    private final List<DataRecord> descriptions = new ArrayList<>();

    private boolean hasRecordOutsideWrapper;
    private boolean mayHoldSeveral = true;

    private boolean findsLast;
    private long returned;

    /** The record after the one last returned, or what reading it threw. */
    private RowSampler.@Nullable Source following;

    /** Reads decompressed bytes; {@code before} holds the blank lines that ended the previous file. */
    public JsonReader(InputStream in, RecordOptions options, String before) throws IOException {
        this(new ByteWindow(in, options.encoding()), options, before);
    }

    public JsonReader(ByteWindow window, RecordOptions options, String before) {
        super(window, options);
        String mark = window.input().isMarked() ? "\uFEFF" : "";
        this.objects = new JsonSequence(window, options, notices, before + mark);
        this.fields = new JsonFields(options, notices);
        this.wrappers = new JsonWrappers(objects, window, fields, options, notices);
        this.excerpts = new JsonExcerpts(objects, window, options.name());
        this.records = new ObjectRecords(objects, fields, texts, articles, options, notices);
        this.sampler = new RowSampler(articles, fields.otherNames(), this::read, this::isIdle);
    }

    /** Sets whether a text that is null, NaN or an empty array is read as empty instead of failing the record. */
    public JsonReader withBlankTexts(boolean allowed) {
        records.allowBlankTexts(allowed);
        return this;
    }

    /**
     * Lets this reader look beyond a record, for the writers.
     *
     * @param waits whether to wait for the end of the input after a first value that may be a whole {@link Layout#DOCUMENT}
     * @param findsLast whether to read one record ahead, so that the last one has the {@linkplain JsonExcerpt#tail end of the file}
     */
    public JsonReader lookingAhead(boolean waits, boolean findsLast) {
        excerpts.waitForEnd(waits);
        this.findsLast = findsLast;
        return this;
    }

    @Override
    public @Nullable DataRecord next() throws IOException {
        DataRecord record = following == null ? sampler.next() : following.read();
        following = null;
        if (record == null || !findsLast || excerpts.isRecordLines()) {
            return record;
        }
        returned++;
        try {
            DataRecord next = sampler.next();
            following = () -> next;
            return next == null ? withTail(record) : record;
        } catch (IOException | MalformedDataException e) {
            following = () -> {
                throw e;
            };
            return record;
        }
    }

    private DataRecord withTail(DataRecord last) {
        if (!(last.source().orElse(null) instanceof JsonRecord json)) {
            return last;
        }
        JsonRecord ending = json.in(json.excerpt().endingFile(objects.takeBetween(), returned == 1));
        return new DataRecord(last.line(), last.number(), last.values(), last.problem(), ending);
    }

    private boolean isIdle() {
        return ready.isEmpty() && !objects.hasMoreInWrapper() && isIdle(objects.next());
    }

    private @Nullable DataRecord read() throws IOException {
        while (ready.isEmpty()) {
            parsedLine = null;
            if (!objects.advance(stalled, this::parseLine)) {
                release();
                break;
            }

            try {
                if (objects.problem().isEmpty()) {
                    readObject();
                } else {
                    add(broken(objects.problem().get(), OversizedObject.id(objects.head(), options.fields())));
                }
            } catch (MalformedDataException e) {
                add(unusable(e.problem()));
            }
        }
        return ready.poll();
    }

    private void add(DataRecord record) {
        hasRecordOutsideWrapper |= !objects.isInWrapper();
        release();
        ready.add(record);
    }

    private void release() {
        ready.addAll(descriptions);
        descriptions.clear();
    }

    /** Parses the window up to an index, and returns whether it is one object. */
    private boolean parseLine(int end) {
        try {
            parsedLine = fields.parse(strict.decode(window.bytes(), window.start(), end, 0));
            return true;
        } catch (MalformedDataException e) {
            return false; // it may hold several objects, or part of one
        }
    }

    /** Adds the records of the current object, or opens it if it is a wrapper. */
    private void readObject() throws IOException {
        String body = parsedLine != null ? parsedLine.source() : decode(objects.end(), 0, objects.line());
        String line = JsonObject.onOneLine(body);
        mayHoldSeveral = mayHoldSeveral && line.startsWith("{") && !objects.isInArray() && readSeveral(body, line);
        if (mayHoldSeveral) {
            return;
        }

        JsonFields.Found found;
        try {
            found = parsedLine != null ? fields.find(parsedLine) : fields.find(line);
        } catch (MalformedDataException e) {
            // In well-formed JSON, this means that several members have an equal claim to be the text.
            if (e.getCause() == null && line.startsWith("{") && unwrap(line, false)) {
                return;
            }
            throw e;
        }
        if (wrappers.mayBeWrapper(line, found)
                && unwrap(
                        line,
                        found.text() == null
                                && wrappers.isEmptyPage(found.object().tree()))) {
            return;
        }
        boolean describes = mayDescribeWrappers(line, found);
        if (describes && wrappers.hasSeenArray()) {
            objects.open(List.of(), false);
        } else if (describes && descriptions.size() < MAX_DESCRIPTIONS) {
            descriptions.add(record(line, found, excerpts.take(body, false), Optional.empty()));
        } else {
            add(record(line, found, excerpts.take(body, false), Optional.empty()));
        }
    }

    /** Reads a table in one object, or opens an object that has a key for each record. Returns false for any other. */
    private boolean readSeveral(String body, String line) throws IOException {
        JsonNode tree = JsonSyntax.tree(line);
        Optional<JsonTable> table = JsonTable.of(body, tree, options.fields());
        if (table.isEmpty()) {
            return JsonRows.isKeyed(tree, options.fields()) && unwrap(line, false);
        }
        notices.add("read one JSON object as a table of records", place(objects.line()));
        JsonExcerpt whole = excerpts.take(body, true);
        JsonExcerpt none = new JsonExcerpt("", "", "", "", whole.layout(), Place.OTHER);
        List<String> rows = table.get().rows();
        for (int i = 0; i < rows.size(); i++) {
            JsonTable.Row row = new JsonTable.Row(table.get(), i);
            String object = JsonObject.onOneLine(rows.get(i));
            JsonExcerpt excerpt = row.isLast() ? whole : none;
            try {
                add(record(object, fields.find(object), excerpt, Optional.of(row)));
            } catch (MalformedDataException e) {
                JsonObject unread = new JsonObject(object, "", 0, 0, "", excerpt, Optional.of(row));
                add(records.failed(e.problem(), null, unread));
            }
        }
        return true;
    }

    /** Returns whether an object may describe an export, like the header of an SQL dump. A line on a pipe cannot wait. */
    private boolean mayDescribeWrappers(String line, JsonFields.Found found) {
        return found.has(Gap.ABSENT)
                && !hasRecordOutsideWrapper
                && (objects.isInArray() || findsLast)
                && !objects.isInWrapper()
                && wrappers.isDescription(line, found);
    }

    /** Continues with the articles inside the current object. Returns false if it is not a wrapper. */
    private boolean unwrap(String line, boolean isEmptyPage) throws IOException {
        Optional<JsonNesting.Contents> contents = wrappers.contents(line, isEmptyPage);
        if (contents.isEmpty()) {
            return false;
        }
        excerpts.noteWrapper(!descriptions.isEmpty());
        for (DataRecord description : descriptions.reversed()) {
            description.json().ifPresent(json -> objects.putBack(json.excerpt().text()));
            records.retract();
        }
        descriptions.clear();
        wrappers.open(line, contents.get());
        return true;
    }

    private DataRecord record(String line, JsonFields.Found located, JsonExcerpt excerpt, Optional<JsonTable.Row> row) {
        wrappers.reportNested(line, located);
        JsonFields.Found found = records.withBlankText(located);
        if (found.text() != null) {
            wrappers.noteText();
        }
        return records.of(line, found, excerpt, row);
    }

    /** Returns the failed record of a piece that was read. An object keeps its fields. */
    private DataRecord unusable(Problem problem) throws IOException {
        try {
            String body = strict.decode(window.bytes(), window.start(), objects.end(), 0);
            String line = JsonObject.onOneLine(body);
            fields.parse(line);
            return records.failed(
                    problem, null, new JsonObject(line, "", 0, 0, "", excerpts.take(body, false), Optional.empty()));
        } catch (MalformedDataException e) {
            return broken(problem, null);
        }
    }

    private DataRecord broken(Problem problem, @Nullable String id) throws IOException {
        JsonExcerpt excerpt = excerpts.take("", false);
        return records.failed(
                problem,
                id,
                new BrokenJson(
                        excerpt,
                        window.raw(window.start(), objects.end()),
                        objects.isComplete(),
                        problem.leavesRestUnread()));
    }

    @Override
    public String rest() {
        return objects.takeBetween();
    }
}
