package org.parasift.io.internal.objects;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.JsonFields;
import org.parasift.io.internal.field.JsonFields.Problem;
import org.parasift.io.internal.field.JsonRows;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.field.TextField;
import org.parasift.io.internal.json.JsonSyntax;
import org.parasift.io.internal.json.ParsedJson;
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
import org.parasift.io.internal.stream.Decompression;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.TextDecoder;

/**
 * Reads JSON objects, whether one per line, pretty-printed, or nested in arrays and wrappers. A broken line becomes a
 * failed record. Each record has its {@link JsonExcerpt}, so that the file can be written with edits, and restored.
 */
public final class JsonReader extends DataReader {
    /** The warning about a wrapper, which applies only if its records are written without it. */
    public static final String WRAPPER_FIELDS = "fields outside the articles are not copied to them";

    private static final int MAX_NAMES = 100;

    /** The number of objects that may describe an export before its first wrapper. */
    private static final int MAX_DESCRIPTIONS = 10;

    private final JsonSequence objects;
    private final JsonFields fields;
    private final boolean labelled;
    private final Map<Field, String> told = new EnumMap<>(Field.class);
    private boolean hasText;

    private final JsonNesting nesting;

    /** The names of the members in which wrappers have held records. */
    private final Set<String> arrays = new HashSet<>();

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

    private @Nullable Layout layout;
    private boolean mayWait;
    private boolean findsLast;
    private long returned;

    /** The record after the one last returned, or what reading it threw. */
    private RowSampler.@Nullable Source following;

    private long elements;
    private boolean blankTexts;

    /** Reads decompressed bytes; {@code before} holds the blank lines that ended the previous file. */
    public JsonReader(InputStream in, RecordOptions options, String before) throws IOException {
        this(new ByteWindow(in, options.encoding()), options, before);
    }

    public JsonReader(ByteWindow window, RecordOptions options, String before) {
        super(window, options);
        String mark = window.input().isMarked() ? "\uFEFF" : "";
        this.objects = new JsonSequence(window, options, notices, before + mark);
        this.fields = new JsonFields(options, notices);
        this.nesting = new JsonNesting(fields);
        this.labelled = options.fields().isWanted(Field.LABEL);
        this.sampler = new RowSampler(articles, fields.otherNames(), this::read, this::isIdle);
    }

    /** Sets whether a text that is null, NaN or an empty array is read as empty instead of failing the record. */
    public JsonReader withBlankTexts(boolean allowed) {
        blankTexts = allowed;
        return this;
    }

    /**
     * Lets this reader look beyond a record, for the writers.
     *
     * @param waits whether to wait for the end of the input after a first value that may be a whole {@link Layout#DOCUMENT}
     * @param findsLast whether to read one record ahead, so that the last one has the {@linkplain JsonExcerpt#tail end of the file}
     */
    public JsonReader lookingAhead(boolean waits, boolean findsLast) {
        this.mayWait = waits;
        this.findsLast = findsLast;
        return this;
    }

    @Override
    public @Nullable DataRecord next() throws IOException {
        DataRecord record = following == null ? sampler.next() : following.read();
        following = null;
        if (record == null || !findsLast || layout == Layout.RECORD_LINES) {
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
        return new DataRecord(last.line(), last.number(), last.values(), last.wrong(), ending);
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
                    add(broken(objects.problem(), OversizedObject.id(objects.head(), options.fields())));
                }
            } catch (MalformedDataException e) {
                add(unusable(String.valueOf(e.getMessage())));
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
        boolean wrapper = found.text() == null
                ? found.has(Problem.ABSENT) || (found.has(Problem.ERROR_RESPONSE) && isIncidental(line, found, ""))
                : isIncidental(line, found, found.text());
        if (wrapper
                && unwrap(
                        line, found.text() == null && isEmptyPage(found.object().tree()))) {
            return;
        }
        boolean describes = mayDescribeWrappers(line, found);
        if (describes && !arrays.isEmpty()) {
            objects.open(List.of(), false);
        } else if (describes && descriptions.size() < MAX_DESCRIPTIONS) {
            descriptions.add(record(line, found, excerpt(body, false), Optional.empty()));
        } else {
            add(record(line, found, excerpt(body, false), Optional.empty()));
        }
    }

    /** Reads a table in one object, or opens an object that has a key for each record. Returns false for any other. */
    private boolean readSeveral(String body, String line) throws IOException {
        JsonNode tree = JsonSyntax.tree(line);
        Optional<JsonTable> table = JsonTable.of(body, tree, options.fields());
        if (table.isEmpty()) {
            return JsonRows.isKeyed(tree, options.fields()) && unwrap(line, false);
        }
        notices.add("read one JSON object as a table of records", where());
        JsonExcerpt whole = excerpt(body, true);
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
                add(failed(String.valueOf(e.getMessage()), null, unread));
            }
        }
        return true;
    }

    /** Returns whether an object has no sign of an article, like the header of an SQL export. A line on a pipe cannot wait. */
    private boolean mayDescribeWrappers(String line, JsonFields.Found found) {
        if (!found.has(Problem.ABSENT)
                || hasRecordOutsideWrapper
                || !(objects.isInArray() || findsLast)
                || objects.isInWrapper()) {
            return false;
        }
        JsonNode object = found.object().tree();
        return found.id() == null
                && !JsonNesting.hasTitle(object)
                && !object.has("url")
                && nesting.contents(line).unread().isEmpty();
    }

    /** Returns whether a text belongs to a wrapper, like {@code message} or {@code query.text}, or to one of its articles. */
    private boolean isIncidental(String line, JsonFields.Found found, String text) {
        if ((hasText && arrays.isEmpty()) || line.indexOf('{', 1) < 0) {
            return false;
        }
        JsonNode object = found.object().tree();
        List<String> path = fields.path(object);
        boolean nested = path.size() > 1 && !options.fields().isNamed(Field.TEXT) && !JsonNesting.hasTitle(object);
        boolean brief = text.length() < JsonNesting.ARTICLE_CHARS;
        boolean status = brief && FieldNames.plain(String.join("", path)).matches("message|(status|query|search).*");
        // What lies beside a page describes it, so only the articles outside its object count.
        int own =
                (int) path.stream().takeWhile(name -> !TextField.isFormat(name)).count();
        List<String> around = own < path.size() ? path.subList(0, own) : path;
        return (nested || status)
                && !around.isEmpty()
                && nesting.others(object, around).stream().anyMatch(other -> brief || JsonNesting.hasTitle(other));
    }

    /** Creates the record of an object. */
    private DataRecord record(String line, JsonFields.Found located, JsonExcerpt excerpt, Optional<JsonTable.Row> row) {
        reportNested(line, located);
        boolean mayBeBlank = blankTexts || (!labelled && (articles.isPending() || articles.inArticles()));
        JsonFields.Found found = located.text() == null && mayBeBlank ? fields.blank(located) : located;
        Optional<String> key = objects.isKeyed() && found.id() == null ? key(excerpt) : Optional.empty();
        String keyMember = key.map(
                        id -> JsonObject.quote(options.fields().name(Field.ID)) + ": " + JsonObject.quote(id))
                .orElse("");
        String id = key.orElse(found.id());
        String text = Objects.requireNonNullElse(found.text(), "");
        JsonObject object = new JsonObject(line, text, found.start(), found.end(), keyMember, excerpt, row);
        if (found.text() == null) {
            return labelled && (found.has(Problem.ABSENT) || found.has(Problem.NULL))
                    ? new DataRecord(objects.line(), number(row.isPresent()), fields.others(found), "", object)
                    : failed(fields.failure(found), id, object);
        }

        tell(Field.TEXT, fields.otherText());
        boolean idElsewhere = found.id() == null && fields.otherNames().containsKey(Field.ID);
        boolean others = labelled || !articles.isSeparate() || idElsewhere;
        Map<Field, String> values = others ? fields.others(found) : new EnumMap<>(Field.class);
        values.put(Field.TEXT, texts.of(text, objects.line()));
        if (id != null) {
            values.put(Field.ID, id);
        }
        tell(Field.LABEL, fields.otherNames().getOrDefault(Field.LABEL, ""));
        hasText = true;
        fields.check(found, values, objects.line());
        return new DataRecord(objects.line(), number(row.isPresent()), values, "", object);
    }

    /** Returns the key of a record in its wrapper, unless it only numbers the records. */
    private Optional<String> key(JsonExcerpt excerpt) {
        String written = excerpt.before().substring(excerpt.keyStart());
        return Optional.of(written)
                .filter(key -> !key.isEmpty() && !options.fields().isAbsent(Field.ID))
                .map(key ->
                        JsonSyntax.tree(key.substring(0, key.lastIndexOf(':'))).asText())
                .filter(key -> !JsonTable.isNumber(key));
    }

    /** Returns the excerpt of the current piece, which may be a table of several records. */
    private JsonExcerpt excerpt(String body, boolean holdsSeveral) throws IOException {
        Layout own = layout(holdsSeveral);
        return new JsonExcerpt(
                objects.takeBetween(), body, window.raw(objects.end(), objects.next()), "", own, Place.OTHER);
    }

    /** Returns the file's layout, which the first piece decides. */
    private Layout layout(boolean holdsSeveral) throws IOException {
        if (layout == null) {
            String name = Decompression.withoutSuffix(options.name()).toLowerCase(Locale.ROOT);
            boolean namedJson = name.endsWith(".json");
            boolean namedLines = !namedJson && Format.of(name).equals(Optional.of(Format.JSONL));
            boolean isLine = !objects.isInArray() && !window.contains("\n", objects.end() - window.start());
            if (isLine && namedLines) {
                layout = holdsSeveral ? Layout.WRAPPER_LINES : Layout.RECORD_LINES;
            } else if (isLine && !holdsSeveral) {
                layout = namedJson && isOnlyValue() ? Layout.DOCUMENT : Layout.RECORD_LINES;
            } else {
                boolean isOnly = !namedLines && (objects.isInArray() || isOnlyValue());
                layout = isOnly ? Layout.DOCUMENT : Layout.SEQUENCE;
            }
        }
        return layout;
    }

    private boolean isOnlyValue() throws IOException {
        return mayWait && objects.isLast();
    }

    /** Continues with the articles inside the current object. Returns false if it is not a wrapper. */
    private boolean unwrap(String line, boolean isEmptyPage) throws IOException {
        if (hasText && arrays.isEmpty() && !objects.isInArray()) {
            return false; // a line of JSONL that lacks its text
        }
        JsonNesting.Contents contents = nesting.contents(line);
        if (contents.starts().isEmpty() && !isEmptyPage) {
            return false;
        }
        if (!labelled && !contents.values().isEmpty()) {
            notices.add(
                    WRAPPER_FIELDS, where() + " " + MalformedDataException.quote(String.join(", ", contents.values())));
        }
        layout = descriptions.isEmpty() ? layout : null;
        layout(true);
        for (DataRecord description : descriptions.reversed()) {
            description.json().ifPresent(json -> objects.putBack(json.excerpt().text()));
            elements -= objects.isInArray() ? 1 : 0;
        }
        descriptions.clear();
        objects.open(byteOffsets(line, contents.starts()), contents.isKeyed());
        arrays.addAll(arrays.size() < MAX_NAMES ? contents.arrays() : Set.of());
        fields.forget();
        contents.unread().forEach(this::reportUnread);
        return true;
    }

    private void reportUnread(String member) {
        String place = where() + " " + MalformedDataException.quote(member);
        notices.skip("a text in an unrecognized field", "; see --text-field", place);
    }

    private boolean isEmptyPage(JsonNode object) {
        return !JsonNesting.hasTitle(object)
                && arrays.stream().map(object::path).anyMatch(member -> member.isArray() && member.isEmpty());
    }

    /** Converts offsets of opening braces from chars to bytes: the nth brace is the same in both. */
    private List<Integer> byteOffsets(String line, List<Integer> braces) {
        List<Integer> offsets = new ArrayList<>();
        int inChars = 0;
        int inBytes = 0;
        for (int brace : braces) {
            while (inChars < brace) {
                inChars = line.indexOf('{', inChars + 1);
                do {
                    inBytes++;
                } while (window.bytes()[window.start() + inBytes] != '{');
            }
            offsets.add(inBytes);
        }
        return offsets;
    }

    /** Reports the articles inside a record, which are not read. */
    private void reportNested(String line, JsonFields.Found found) {
        boolean hasBraceOutsideText =
                line.lastIndexOf('{', found.start() - 1) > 0 || line.indexOf('{', Math.max(1, found.end())) >= 0;
        if (hasBraceOutsideText) {
            JsonNode object = found.object().tree();
            nesting.unread(object, fields.path(object)).forEach(this::reportUnread);
            String own = Objects.requireNonNullElse(found.text(), "");
            nesting.others(object, fields.path(object)).stream()
                    .filter(other -> !nesting.isExcerpt(other, own))
                    .forEach(other -> notices.skip("a text nested in another record", "; see --text-field", where()));
        }
    }

    private String where() {
        return place(objects.line());
    }

    /** Reports once that a field is read from an alternative name. */
    private void tell(Field field, String name) {
        if (!name.isEmpty() && !name.equals(told.put(field, name))) {
            options.fields().notice(field, name).ifPresent(notice -> notices.add(notice, options.name()));
        }
    }

    /** Returns a record's number: its position in an array, or else its line. */
    private long number(boolean isInTable) {
        return objects.isInArray() || isInTable ? ++elements : objects.line();
    }

    /** Returns the failed record of a piece that was read. An object keeps its fields. */
    private DataRecord unusable(String wrong) throws IOException {
        try {
            String body = strict.decode(window.bytes(), window.start(), objects.end(), 0);
            String line = JsonObject.onOneLine(body);
            fields.parse(line);
            return failed(wrong, null, new JsonObject(line, "", 0, 0, "", excerpt(body, false), Optional.empty()));
        } catch (MalformedDataException e) {
            return broken(wrong, null);
        }
    }

    private DataRecord broken(String wrong, @Nullable String id) throws IOException {
        JsonExcerpt excerpt = excerpt("", false);
        return failed(
                wrong,
                id,
                new BrokenJson(
                        excerpt,
                        window.raw(window.start(), objects.end()),
                        objects.isComplete(),
                        IoMessages.leavesRestUnread(wrong)));
    }

    private DataRecord failed(String wrong, @Nullable String id, JsonRecord source) {
        Map<Field, String> values = id == null ? Map.of() : Map.of(Field.ID, id);
        boolean isInTable =
                source instanceof JsonObject object && object.tableRow().isPresent();
        return new DataRecord(objects.line(), number(isInTable), values, wrong, source);
    }

    @Override
    public String rest() {
        return objects.takeBetween();
    }
}
