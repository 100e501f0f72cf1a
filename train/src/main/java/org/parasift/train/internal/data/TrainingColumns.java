package org.parasift.train.internal.data;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.io.internal.field.Field;
import org.parasift.train.corpus.CorpusOptions;
import org.parasift.train.corpus.CsvColumns;

/** Stores the columns of a training run in the model's manifest, so that other commands can read the same ones. */
public final class TrainingColumns {
    /** The manifest key of the charset, if the user named one. */
    public static final String ENCODING = "data.encoding";

    /** The manifest key of the feature columns, one per line. */
    private static final String FEATURES = "data.featureColumns";

    private static final String PREFIX = "data.column.";

    private TrainingColumns() {}

    /** Returns a copy of a manifest that lists exactly the columns that differ from the defaults. */
    public static SortedMap<String, String> addTo(Map<String, String> manifest, CsvColumns columns) {
        SortedMap<String, String> entries = new TreeMap<>(manifest);
        entries.keySet().removeIf(key -> key.startsWith(PREFIX));
        byField(columns).forEach((field, name) -> {
            if (!name.equals(field.usual())) {
                entries.put(PREFIX + field.usual(), name);
            }
        });
        return entries;
    }

    /** Returns the columns that a manifest lists. */
    public static Map<Field, String> in(Map<String, String> manifest) {
        Map<Field, String> columns = new EnumMap<>(Field.class);
        for (Field field : Field.values()) {
            String name = manifest.get(PREFIX + field.usual());
            if (name != null) {
                columns.put(field, name);
            }
        }
        return columns;
    }

    /** Returns the manifest entry that lists feature columns, or none if there are none. */
    public static Map<String, String> ofFeatures(List<String> names) {
        return names.isEmpty() ? Map.of() : Map.of(FEATURES, String.join("\n", names));
    }

    /** Returns the feature columns that a manifest lists. */
    public static List<String> featuresIn(Map<String, String> manifest) {
        return manifest.getOrDefault(FEATURES, "").lines().toList();
    }

    /** Returns the name of each column, in a new mutable map. */
    public static Map<Field, String> byField(CsvColumns columns) {
        return new EnumMap<>(Map.of(
                Field.TEXT, columns.text(),
                Field.LABEL, columns.label(),
                Field.ARTICLE, columns.article(),
                Field.PARAGRAPH, columns.paragraph(),
                Field.KIND, columns.kind(),
                Field.SURE, columns.sure(),
                Field.SITE, columns.site()));
    }

    /** Returns a copy of some options with other names for some columns. */
    public static CorpusOptions replace(CorpusOptions options, Map<Field, String> changes) {
        CsvColumns old = options.columns();
        CsvColumns columns = new CsvColumns(
                changes.getOrDefault(Field.ARTICLE, old.article()),
                changes.getOrDefault(Field.PARAGRAPH, old.paragraph()),
                changes.getOrDefault(Field.LABEL, old.label()),
                changes.getOrDefault(Field.TEXT, old.text()),
                changes.getOrDefault(Field.KIND, old.kind()),
                changes.getOrDefault(Field.SURE, old.sure()),
                changes.getOrDefault(Field.SITE, old.site()),
                old.features());
        return new CorpusOptions(
                columns,
                options.encoding(),
                options.lenient(),
                options.strict(),
                options.isJson(),
                options.naIsLabel(),
                options.largestRecord(),
                options.textConverter());
    }
}
