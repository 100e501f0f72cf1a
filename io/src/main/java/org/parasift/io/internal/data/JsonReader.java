package org.parasift.io.internal.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.data.JsonFields.Problem;

/**
 * Reads JSON objects, whether one per line, pretty-printed, or nested in arrays and wrappers. A broken line becomes a
 * failed record. The text between objects is kept, so that the file can be restored.
 */
public final class JsonReader extends DataReader {
    private static final int MAX_NAMES = 100;

    private final JsonSequence objects;
    private final JsonFields fields;
    private final boolean labelled;
    private final Map<Field, String> told = new EnumMap<>(Field.class);
    private boolean hasText;

    private final JsonNesting nesting;

    /** The names of the members in which wrappers have held records. */
    private final Set<String> arrays = new HashSet<>();

    private final RowSampler sampler;

    /** The row of the record last returned. */
    private Optional<TableRow> row = Optional.empty();

    /** The row of the record last read, if that is part of a table in one object. */
    private Optional<TableRow> partRow = Optional.empty();

    /** Decodes lines on trial, so it must not count replaced bytes. */
    private final TextDecoder strict = new TextDecoder(Optional.empty(), false);

    /** The current object, if it was parsed as a whole line. */
    private @Nullable ParsedJson parsedLine;

    private final Deque<ObjectNode> together = new ArrayDeque<>();
    private boolean mayHoldSeveral = true;
    private boolean isPart;
    private long elements;
    private boolean blankTexts;

    /** Reads decompressed bytes; {@code before} holds the blank lines that ended the previous file. */
    public JsonReader(InputStream in, RecordOptions options, String before) throws IOException {
        this(new ByteWindow(in, options.encoding()), options, before);
    }

    JsonReader(ByteWindow window, RecordOptions options, String before) {
        super(window, options);
        String mark = window.input().isMarked() ? "\uFEFF" : "";
        this.objects = new JsonSequence(window, options, notices, before + mark);
        this.fields = new JsonFields(options, notices);
        this.nesting = new JsonNesting(fields);
        this.labelled = options.fields().isWanted(Field.LABEL);
        this.sampler = new RowSampler(articles, fields.otherNames(), this::readEntry, this::isIdle);
    }

    /** Sets whether a text that is null, NaN or an empty array is read as empty instead of failing the record. */
    public JsonReader withBlankTexts(boolean allowed) {
        blankTexts = allowed;
        return this;
    }

    @Override
    public @Nullable DataRecord next() throws IOException {
        DataRecord record = sampler.next();
        if (record != null) {
            row = sampler.row()
                    .or(() -> record.json()
                            .filter(json -> articles.inArticles())
                            .map(json -> TableRow.of(json).withSource(rowSource(json))));
        }
        return record;
    }

    private boolean isIdle() {
        return together.isEmpty() && isIdle(objects.next());
    }

    private RowSampler.@Nullable Entry readEntry() throws IOException {
        DataRecord record = read();
        return record == null ? null : new RowSampler.Entry(record, partRow);
    }

    private @Nullable DataRecord read() throws IOException {
        while (true) {
            partRow = Optional.empty();
            isPart = !together.isEmpty();
            parsedLine = null;
            if (!isPart && !objects.advance(stalled, this::parseLine)) {
                return null;
            }
            if (!objects.problem().isEmpty()) {
                return failed(objects.problem(), OversizedObject.id(objects.head(), options.fields()));
            }
            try {
                String part = isPart ? together.remove().toString() : "";
                DataRecord record = isPart ? record(part, fields.find(part), part) : object();
                if (record != null) {
                    return record;
                }
            } catch (MalformedDataException e) {
                return failed(String.valueOf(e.getMessage()), null);
            }
        }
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

    @Override
    public void readMembers(Consumer<Map<String, String>> records) throws IOException {
        JsonMembers.read(window, options, records);
    }

    /** Returns the object's record, or null if it is a wrapper whose records come next. */
    private @Nullable DataRecord object() {
        String text = parsedLine != null ? parsedLine.source() : decode(objects.end(), 0, objects.line());
        boolean oneLine = (parsedLine != null || text.indexOf('\n') < 0) && text.indexOf('\r') < 0;
        String line = oneLine ? text : text.replace('\n', ' ').replace('\r', ' ');
        if (mayHoldSeveral && line.startsWith("{") && !objects.isInArray()) {
            together.addAll(JsonRows.of(JsonSyntax.exactTree(line), options.fields()));
        }
        mayHoldSeveral = !together.isEmpty();
        if (mayHoldSeveral) {
            notices.add("read one JSON object as a table of records", where());
            objects.takeBetween();
            return null;
        }
        JsonFields.Found found;
        try {
            found = parsedLine != null ? fields.find(parsedLine) : fields.find(line);
        } catch (MalformedDataException e) {
            // In well-formed JSON, this means that several members have an equal claim to be the text.
            if (e.getCause() == null && line.startsWith("{") && unwrap(line, false)) {
                return null;
            }
            throw e;
        }
        boolean wrapper = found.text() == null
                ? found.has(Problem.ABSENT) || (found.has(Problem.ERROR_RESPONSE) && isIncidental(line, found, ""))
                : isIncidental(line, found, found.text());
        return wrapper
                        && unwrap(
                                line,
                                found.text() == null
                                        && isEmptyPage(found.object().tree()))
                ? null
                : record(line, found, text);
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

    /** Creates the record of an object; {@code original} is its source, including line breaks. */
    private DataRecord record(String line, JsonFields.Found located, String original) {
        reportNested(line, located);
        boolean mayBeBlank = blankTexts || (!labelled && (articles.isPending() || articles.inArticles()));
        JsonFields.Found found = located.text() == null && mayBeBlank ? fields.blank(located) : located;
        if (found.text() == null) {
            if (labelled && (found.has(Problem.ABSENT) || found.has(Problem.NULL))) {
                objects.takeBetween();
                Map<Field, String> values = fields.others(found);
                return new DataRecord(objects.line(), number(), values, "", Optional.empty(), "");
            }
            return failed(fields.failure(found), found.id());
        }
        tell(Field.TEXT, fields.otherText());
        boolean idElsewhere = found.id() == null && fields.otherNames().containsKey(Field.ID);
        boolean others = labelled || !articles.isSeparate() || idElsewhere;
        Map<Field, String> values = others ? fields.others(found) : new EnumMap<>(Field.class);
        values.put(Field.TEXT, texts.of(found.text(), objects.line()));
        if (found.id() != null) {
            values.put(Field.ID, found.id());
        }
        tell(Field.LABEL, fields.otherNames().getOrDefault(Field.LABEL, ""));
        hasText = true;
        fields.check(found, values, objects.line());
        Optional<JsonObject> json = isPart ? Optional.empty() : Optional.of(json(line, found, original));
        if (isPart) {
            JsonObject object = new JsonObject(line, null, found.text(), found.start(), found.end(), "", "", List.of());
            partRow = Optional.of(TableRow.of(object));
        }
        return new DataRecord(objects.line(), number(), values, "", json, "");
    }

    /** Returns the bytes of an object as a {@link TableRow#source()}, from which a joined article is restored. */
    private String rowSource(JsonObject object) {
        Charset charset = charset().canEncode() ? charset() : StandardCharsets.UTF_8;
        return new String(object.original().getBytes(charset), StandardCharsets.ISO_8859_1);
    }

    private JsonObject json(String line, JsonFields.Found found, String original) {
        return new JsonObject(
                line,
                found.id(),
                String.valueOf(found.text()),
                found.start(),
                found.end(),
                objects.takeBetween(),
                window.raw(objects.end(), objects.next()),
                line.equals(original) ? List.of() : breaks(original));
    }

    /** Only for a text that has breaks: scanning every line would take a sixth of the time spent reading JSONL. */
    private static List<Integer> breaks(String text) {
        return IntStream.range(0, text.length())
                .filter(i -> text.charAt(i) == '\n' || text.charAt(i) == '\r')
                .mapToObj(i -> text.charAt(i) == '\n' ? i : -1 - i)
                .toList();
    }

    /** Continues with the articles inside the current object. Returns false if it is not a wrapper. */
    private boolean unwrap(String line, boolean isEmptyPage) {
        if (hasText && arrays.isEmpty() && !objects.isInArray()) {
            return false; // a line of JSONL that lacks its text
        }
        JsonNesting.Contents contents = nesting.contents(line);
        if (contents.starts().isEmpty() && !isEmptyPage) {
            return false;
        }
        if (!labelled && !contents.values().isEmpty()) {
            notices.add(
                    "fields outside the articles are not copied to them",
                    where() + " " + MalformedDataException.quote(String.join(", ", contents.values())));
        }
        objects.open(byteOffsets(line, contents.starts()));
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

    @Override
    public Optional<TableRow> row() {
        return row;
    }

    /** Reports once that a field is read from an alternative name. */
    private void tell(Field field, String name) {
        if (!name.isEmpty() && !name.equals(told.put(field, name))) {
            options.fields().notice(field, name).ifPresent(notice -> notices.add(notice, options.name()));
        }
    }

    /** Returns a record's number: its position in an array, or else its line. */
    private long number() {
        return objects.isInArray() || isPart ? ++elements : objects.line();
    }

    private DataRecord failed(String wrong, @Nullable String id) {
        Map<Field, String> values = id == null ? Map.of() : Map.of(Field.ID, id);
        return new DataRecord(objects.line(), number(), values, wrong, Optional.empty(), isPart ? "" : source());
    }

    /** Returns unreadable input and the bytes before it in Base64. */
    private String source() {
        ByteArrayOutputStream source = new ByteArrayOutputStream();
        source.writeBytes(objects.takeBetween().getBytes(StandardCharsets.UTF_8));
        source.write(window.bytes(), window.start(), objects.next() - window.start());
        boolean transcoded = window.input().isTranscoded() && charset().canEncode();
        byte[] bytes = transcoded ? source.toString(StandardCharsets.UTF_8).getBytes(charset()) : source.toByteArray();
        return Base64.getEncoder().encodeToString(bytes);
    }

    @Override
    public String rest() {
        return objects.takeBetween();
    }
}
