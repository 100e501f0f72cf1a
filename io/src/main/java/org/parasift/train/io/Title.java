package org.parasift.train.io;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Finds an article's title among the fields of its record. */
public final class Title {
    /** Field names as {@link FieldNames#plain} returns them, in order of preference. */
    private static final List<String> NAMES = List.of("title", "headline", "articletitle", "newstitle", "pagetitle");

    private Title() {}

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
