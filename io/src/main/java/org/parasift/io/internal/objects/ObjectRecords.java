package org.parasift.io.internal.objects;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.JsonFields;
import org.parasift.io.internal.field.JsonFields.Gap;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.field.WrittenText;
import org.parasift.io.internal.json.JsonSyntax;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.record.ArticleFields;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.JsonExcerpt;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.record.JsonRecord;
import org.parasift.io.internal.record.JsonTable;
import org.parasift.io.internal.stream.Notices;

/** Creates the record for the current piece of a {@link JsonSequence}, and numbers it. Not thread-safe. */
final class ObjectRecords {
    private final JsonSequence objects;
    private final JsonFields fields;
    private final WrittenText texts;
    private final ArticleFields articles;
    private final RecordOptions options;
    private final Notices notices;
    private final boolean labelled;
    private final Map<Field, String> told = new EnumMap<>(Field.class);

    /** The number of the last element of an array, or of the last text outside one. */
    private long elements;

    /** The number of the last record outside an array. */
    private long lines;

    private boolean blankTexts;

    ObjectRecords(
            JsonSequence objects,
            JsonFields fields,
            WrittenText texts,
            ArticleFields articles,
            RecordOptions options,
            Notices notices) {
        this.objects = objects;
        this.fields = fields;
        this.texts = texts;
        this.articles = articles;
        this.options = options;
        this.notices = notices;
        this.labelled = options.fields().isWanted(Field.LABEL);
    }

    /** Sets whether a text that is null, NaN or an empty array is read as empty instead of failing the record. */
    void allowBlankTexts(boolean allowed) {
        blankTexts = allowed;
    }

    /** Returns the fields of an object, with an empty text in place of a blank one if that is allowed. */
    JsonFields.Found withBlankText(JsonFields.Found found) {
        boolean mayBeBlank = blankTexts || (!labelled && (articles.isPending() || articles.inArticles()));
        return found.text() == null && mayBeBlank ? fields.blank(found) : found;
    }

    /** Creates the record of an object. */
    DataRecord of(String line, JsonFields.Found found, JsonExcerpt excerpt, Optional<JsonTable.Row> row) {
        Optional<String> key = objects.isKeyed() && found.id() == null ? key(excerpt) : Optional.empty();
        String keyMember = key.map(
                        id -> JsonObject.quote(options.fields().name(Field.ID)) + ": " + JsonObject.quote(id))
                .orElse("");
        String id = key.orElse(found.id());
        String text = Objects.requireNonNullElse(found.text(), "");
        JsonObject object = new JsonObject(line, text, found.start(), found.end(), keyMember, excerpt, row);
        if (found.text() == null) {
            return labelled && (found.has(Gap.ABSENT) || found.has(Gap.NULL))
                    ? new DataRecord(
                            objects.line(),
                            number(row.isPresent(), false),
                            fields.others(found),
                            Optional.empty(),
                            object)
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
        fields.check(found, values, objects.line());
        return new DataRecord(objects.line(), number(row.isPresent(), true), values, Optional.empty(), object);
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

    /** Reports once that a field is read from an alternative name. */
    private void tell(Field field, String name) {
        if (!name.isEmpty() && !name.equals(told.put(field, name))) {
            options.fields().notice(field, name).ifPresent(notice -> notices.add(notice, options.name()));
        }
    }

    /** Creates the record of a piece that cannot be used. */
    DataRecord failed(Problem problem, @Nullable String id, JsonRecord source) {
        Map<Field, String> values = id == null ? Map.of() : Map.of(Field.ID, id);
        boolean isInTable =
                source instanceof JsonObject object && object.tableRow().isPresent();
        return new DataRecord(objects.line(), number(isInTable, false), values, Optional.of(problem), source);
    }

    /**
     * Returns a record's number: its position in an array, or else its line. No two texts get the same, even on one line or in a
     * mix of lines and arrays. A broken line between wrappers does not shift their numbers.
     */
    private long number(boolean isInTable, boolean hasText) {
        if (objects.isInArray() || isInTable) {
            return ++elements;
        }
        lines = Math.max(lines + 1, objects.line());
        if (hasText) {
            lines = Math.max(lines, elements + 1);
            elements = lines;
        }
        return lines;
    }

    /** Frees the number of the last record, which has turned out to be none. */
    void retract() {
        elements -= objects.isInArray() ? 1 : 0;
    }
}
