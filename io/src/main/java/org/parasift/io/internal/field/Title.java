package org.parasift.io.internal.field;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.parasift.io.internal.json.NestedFields;

/** Finds an article's title among the fields of its record, or else in its metadata, as {@code metadata.title}. */
public final class Title {
    /** Field names as {@link FieldNames#plain} returns them, in order of preference. */
    private static final List<String> NAMES = Stream.of("", "metadata", NestedFields.BESIDE_TEXT, "meta")
            .flatMap(prefix -> Stream.of("title", "headline", "articletitle", "newstitle", "pagetitle")
                    .map(prefix::concat))
            .toList();

    private Title() {}

    /** Returns whether a field that is not {@linkplain NestedFields#mayNest nested} can hold a title. */
    public static boolean mayBeIn(String field) {
        return NAMES.contains(FieldNames.plain(field));
    }

    /** Returns the first title that is not blank among a record's values by field name, or an empty string. */
    public static String of(Map<String, String> fields) {
        return fields.entrySet().stream()
                .filter(field -> NAMES.contains(FieldNames.plain(field.getKey())))
                .filter(field -> !field.getValue().isBlank())
                .min(Comparator.comparingInt(field -> NAMES.indexOf(FieldNames.plain(field.getKey()))))
                .map(Map.Entry::getValue)
                .orElse("");
    }
}
