package org.parasift.io.internal.columns;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.parasift.io.internal.data.Field;
import org.parasift.io.internal.data.FieldNames;
import org.parasift.io.internal.document.ReadSettings;

/**
 * What is known about the columns of a file before it is opened.
 *
 * @param columns the name of each field that is read; a default name includes its alternatives
 * @param given the fields whose names the user gave, which are never replaced
 * @param recorded the columns of a model's training run
 */
public record ColumnRequest(Map<Field, String> columns, Set<Field> given, Map<Field, String> recorded) {
    /** Copies the collections. */
    public ColumnRequest {
        columns = Map.copyOf(columns);
        given = Set.copyOf(given);
        recorded = Map.copyOf(recorded);
    }

    /** Requests the columns of a program that uses the library. */
    static ColumnRequest of(ReadSettings options) {
        Map<Field, String> columns = columnsOf(options);
        return new ColumnRequest(
                columns, columns.keySet().stream().filter(options::isGiven).collect(Collectors.toSet()), Map.of());
    }

    /** Returns the columns of unlabelled input that a choice may change. */
    public static Map<Field, String> columnsOf(ReadSettings options) {
        return Map.of(
                Field.TEXT, options.text(), Field.ARTICLE, options.article(), Field.PARAGRAPH, options.paragraph());
    }

    /** Returns the recorded columns that are read and that the user did not name, in the order of the fields. */
    public Map<Field, String> sought() {
        Map<Field, String> sought = new EnumMap<>(Field.class);
        sought.putAll(recorded);
        sought.keySet().removeIf(field -> !columns.containsKey(field) || given.contains(field));
        return sought;
    }

    /** Returns whether the text column is, or was in training, given as a number, so that there may be no header. */
    public boolean isNumbered() {
        return new FieldNames(with(sought())).isNumbered();
    }

    boolean isLabelled() {
        return columns.containsKey(Field.LABEL);
    }

    /** Returns whether the user named the default column of articles, which the readers cannot tell from no option. */
    boolean asksForArticles() {
        return given.contains(Field.ARTICLE)
                && !given.contains(Field.PARAGRAPH)
                && columns.containsKey(Field.PARAGRAPH)
                && Field.ARTICLE.usual().equals(columns.get(Field.ARTICLE));
    }

    /** Returns the requested columns with some of them replaced. */
    Map<Field, String> with(Map<Field, String> changes) {
        Map<Field, String> all = new EnumMap<>(columns);
        all.putAll(changes);
        return all;
    }
}
