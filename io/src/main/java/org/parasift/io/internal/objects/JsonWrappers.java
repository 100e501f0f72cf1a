package org.parasift.io.internal.objects;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.JsonFields;
import org.parasift.io.internal.field.JsonFields.Gap;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.field.TextField;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.Notices;

/** Tells the wrappers of a file from its records, and opens them. Earlier objects of the file affect the decision. Not thread-safe. */
final class JsonWrappers {
    /** The warning about a wrapper's own fields. */
    static final String OWN_FIELDS = "fields outside the articles are not copied to them";

    private static final int MAX_NAMES = 100;

    private final JsonSequence objects;
    private final ByteWindow window;
    private final JsonFields fields;
    private final JsonNesting nesting;
    private final RecordOptions options;
    private final Notices notices;

    /** The names of the members in which wrappers have held records. */
    private final Set<String> arrays = new HashSet<>();

    private boolean hasText;

    JsonWrappers(JsonSequence objects, ByteWindow window, JsonFields fields, RecordOptions options, Notices notices) {
        this.objects = objects;
        this.window = window;
        this.fields = fields;
        this.nesting = new JsonNesting(fields);
        this.options = options;
        this.notices = notices;
    }

    /** Notes that a record of the file had a text. */
    void noteText() {
        hasText = true;
    }

    /** Returns whether a wrapper of the file has held records in one of its members. */
    boolean hasSeenArray() {
        return !arrays.isEmpty();
    }

    /** Returns whether an object has no text of its own, so that it may hold records. */
    boolean mayBeWrapper(String line, JsonFields.Found found) {
        return found.text() == null
                ? found.has(Gap.ABSENT) || (found.has(Gap.ERROR_RESPONSE) && isIncidental(line, found, ""))
                : isIncidental(line, found, found.text());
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
        // The siblings of a field such as html describe that page, so only articles outside its object count.
        int own =
                (int) path.stream().takeWhile(name -> !TextField.isFormat(name)).count();
        List<String> around = own < path.size() ? path.subList(0, own) : path;
        return (nested || status)
                && !around.isEmpty()
                && nesting.others(object, around).stream().anyMatch(other -> brief || JsonNesting.hasTitle(other));
    }

    /** Returns whether an object is a page of results without any, judging by the earlier pages. */
    boolean isEmptyPage(JsonNode object) {
        return !JsonNesting.hasTitle(object)
                && arrays.stream().map(object::path).anyMatch(member -> member.isArray() && member.isEmpty());
    }

    /** Returns whether an object without a text has no other sign of an article either. */
    boolean isDescription(String line, JsonFields.Found found) {
        JsonNode object = found.object().tree();
        return found.id() == null
                && !JsonNesting.hasTitle(object)
                && !object.has("url")
                && nesting.contents(line).unread().isEmpty();
    }

    /** Returns what the current object holds, or nothing if it is not a wrapper. */
    Optional<JsonNesting.Contents> contents(String line, boolean isEmptyPage) {
        if (hasText && arrays.isEmpty() && !objects.isInArray()) {
            return Optional.empty(); // a line of JSONL that lacks its text
        }
        JsonNesting.Contents contents = nesting.contents(line);
        if (contents.starts().isEmpty() && !isEmptyPage) {
            return Optional.empty();
        }
        if (!options.fields().isWanted(Field.LABEL) && !contents.values().isEmpty()) {
            notices.add(OWN_FIELDS, where().plus(" " + Quoting.quote(String.join(", ", contents.values()))));
        }
        return Optional.of(contents);
    }

    /** Continues with the articles inside the current object. */
    void open(String line, JsonNesting.Contents contents) {
        objects.open(byteOffsets(line, contents.starts()), contents.isKeyed());
        arrays.addAll(arrays.size() < MAX_NAMES ? contents.arrays() : Set.of());
        fields.forget();
        contents.unread().forEach(this::reportUnread);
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
    void reportNested(String line, JsonFields.Found found) {
        boolean hasBraceOutsideText =
                line.lastIndexOf('{', found.start() - 1) > 0 || line.indexOf('{', Math.max(1, found.end())) >= 0;
        if (hasBraceOutsideText) {
            JsonNode object = found.object().tree();
            nesting.unread(object, fields.path(object)).forEach(this::reportUnread);
            String own = Objects.requireNonNullElse(found.text(), "");
            nesting.others(object, fields.path(object)).stream()
                    .filter(other -> !nesting.isExcerpt(other, own))
                    .forEach(other ->
                            notices.skip("a text nested in another record", Phrase.see(Setting.TEXT_FIELD), where()));
        }
    }

    private void reportUnread(String member) {
        Phrase place = where().plus(" " + Quoting.quote(member));
        notices.skip("a text in an unrecognized field", Phrase.see(Setting.TEXT_FIELD), place);
    }

    private Phrase where() {
        return options.place(objects.line());
    }
}
