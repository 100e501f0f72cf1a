package org.parasift.io.internal.columns;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;

/**
 * What is known about the columns of a file before it is opened.
 *
 * @param columns the name of each field that is read; a default name includes its alternatives
 * @param given the fields whose names the user gave, which are never replaced
 * @param recorded the columns of a model's training run
 * @param readsArticles whether a text is an article to clean, rather than whatever a model was or will be trained on
 */
public record ColumnRequest(
        Map<Field, String> columns, Set<Field> given, Map<Field, String> recorded, boolean readsArticles) {
    /** Copies the collections. */
    public ColumnRequest {
        columns = Map.copyOf(columns);
        given = Set.copyOf(given);
        recorded = Map.copyOf(recorded);
    }

    /** Requests the columns of unlabelled input, of which the user named those that {@code isGiven} accepts. */
    public static ColumnRequest of(
            ReadSettings options, Predicate<Field> isGiven, Map<Field, String> recorded, boolean readsArticles) {
        Map<Field, String> columns = Map.of(
                Field.TEXT, options.text(), Field.ARTICLE, options.article(), Field.PARAGRAPH, options.paragraph());
        return of(columns, isGiven, recorded, readsArticles && !options.whole() && !options.wholeRecords());
    }

    /** Requests any columns. */
    public static ColumnRequest of(
            Map<Field, String> columns, Predicate<Field> isGiven, Map<Field, String> recorded, boolean readsArticles) {
        Set<Field> given = columns.keySet().stream().filter(isGiven).collect(Collectors.toSet());
        return new ColumnRequest(columns, given, recorded, readsArticles);
    }

    /** Returns the recorded columns that are read and that the user did not name, in the order of the fields. */
    Map<Field, String> sought() {
        Map<Field, String> sought = new EnumMap<>(Field.class);
        sought.putAll(recorded);
        sought.keySet().removeIf(field -> !columns.containsKey(field) || given.contains(field));
        return sought;
    }

    /** Returns whether the text column is, or was in training, given as a number, so that there may be no header. */
    boolean isNumbered() {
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
