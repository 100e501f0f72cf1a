package org.parasift.train.corpus;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.parasift.features.internal.column.FeatureColumn;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.RecordCells;
import org.parasift.io.internal.stream.MalformedDataException;

/** Reads the feature columns of one file. A JSON record that omits one has a missing value. Not thread-safe. */
final class FeatureCells {
    /** The number of columns that a message lists. */
    private static final int MAX_LISTED = 30;

    private final List<String> names;
    private final Set<String> found = new HashSet<>();
    private final Set<String> unlikeLabel = new HashSet<>();
    private List<String> present = List.of();

    FeatureCells(List<String> names) {
        this.names = names;
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    /** Returns the cells of a record, in the order of the names. */
    Map<String, String> of(DataRecord record) {
        if (names.isEmpty()) {
            return Map.of();
        }
        Map<String, String> fields = record.source().map(RecordCells::of).orElse(Map.of());
        if (present.isEmpty()) {
            present = fields.keySet().stream().limit(MAX_LISTED).toList();
        }
        Map<String, String> cells = LinkedHashMap.newLinkedHashMap(names.size());
        for (String name : names) {
            Optional<String> cell = FeatureColumn.find(name, fields);
            cell.ifPresent(_ -> found.add(name));
            cells.put(name, cell.orElse(""));
            if (!cell.orElse("").equals(record.text(Field.LABEL))) {
                unlikeLabel.add(name);
            }
        }
        return Collections.unmodifiableMap(cells);
    }

    /**
     * Checks the columns once all records are read.
     *
     * @throws MalformedDataException if no record has one of them, or one is the label itself
     */
    void check() {
        for (String name : names) {
            if (!found.contains(name)) {
                throw new MalformedDataException(
                        0,
                        "no feature column " + quote(name),
                        present.isEmpty()
                                ? "a table or JSON with named columns"
                                : "it among the columns "
                                        + String.join(
                                                ", ",
                                                present.stream()
                                                        .map(own -> quote(own))
                                                        .toList()));
            }
            if (!unlikeLabel.contains(name)) {
                throw new MalformedDataException(
                        0,
                        "the feature column " + quote(name) + " is the label in every row",
                        "a column that is known before the label is");
            }
        }
    }
}
