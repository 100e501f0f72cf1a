package org.parasift.features.internal.family;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.Collectors;
import org.parasift.features.internal.column.FeatureColumn;
import org.parasift.features.internal.column.MissingColumnException;
import org.parasift.features.internal.hash.FeatureKeys;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.KeyNames;

/**
 * The columns of the user's table that accompany a text. Their features are not weighted with its words, because a category
 * would otherwise count for less the longer the text is.
 *
 * @param columns one or more columns with distinct names
 */
public record FeatureColumns(List<FeatureColumn> columns) implements FeatureFamily {
    /** The key of a feature with the value 0 that precedes those of the columns. It tells training where the weighted ones end. */
    public static final long START = FeatureKeys.of(FeatureColumn.PREFIX);

    /** Copies the list. */
    public FeatureColumns {
        columns = List.copyOf(columns);
        if (columns.isEmpty()
                || columns.stream().map(FeatureColumn::name).distinct().count() < columns.size()) {
            throw new IllegalArgumentException("feature columns " + columns + " (expected one or more, each once)");
        }
    }

    @Override
    public String line() {
        return columns.stream().map(FeatureColumns::argument).collect(Collectors.joining(" ", "columns ", ""));
    }

    private static String argument(FeatureColumn column) {
        String knots = column.knots().stream().map(FeatureColumn::shown).collect(Collectors.joining(","));
        return keyword(column.kind()) + "=" + URLEncoder.encode(column.name(), UTF_8)
                + (knots.isEmpty() ? "" : ":" + knots);
    }

    /** Returns the name of a kind in a recipe. */
    public static String keyword(FeatureColumn.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public boolean usesContext() {
        return false;
    }

    /** Returns the names of the columns. */
    public List<String> names() {
        return columns.stream().map(FeatureColumn::name).toList();
    }

    /**
     * Selects the cells of these columns from a record's fields, under the columns' own names.
     *
     * @throws MissingColumnException if the record lacks one
     */
    public Map<String, String> select(Map<String, String> fields) {
        Map<String, String> cells = new HashMap<>();
        for (FeatureColumn column : columns) {
            String name = column.name();
            cells.put(name, FeatureColumn.find(name, fields).orElseThrow(() -> new MissingColumnException(name)));
        }
        return cells;
    }

    /** Appends the features of {@linkplain #select selected} cells. The texts of a model's self-check have none. */
    public void add(Map<String, String> cells, FeatureBuffer into) {
        if (!cells.isEmpty()) {
            into.add(START, 0);
            features(cells, (name, value) -> into.add(FeatureKeys.of(name), (float) value));
        }
    }

    /** Adds the names of the features that {@link #add} appends. */
    public void names(Map<String, String> cells, KeyNames into) {
        into.put(START, FeatureColumn.PREFIX);
        if (!cells.isEmpty()) {
            features(cells, (name, _) -> into.put(FeatureKeys.of(name), name));
        }
    }

    private void features(Map<String, String> cells, ObjDoubleConsumer<String> into) {
        for (FeatureColumn column : columns) {
            column.features(cells.getOrDefault(column.name(), ""), into);
        }
    }
}
