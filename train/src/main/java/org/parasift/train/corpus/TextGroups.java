package org.parasift.train.corpus;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.parasift.io.internal.data.RepeatedNames;
import org.parasift.train.corpus.LabelledRows.Row;

/** Marks the standalone texts that share a name, such as that of their article or product, so that they share a fold. */
final class TextGroups {
    private TextGroups() {}

    /**
     * Returns the rows with their groups. Returns empty if the names cannot be held out, because most rows have a label that
     * occurs under only one of them, so that no other fold could teach it.
     *
     * @param names the name of each row
     * @param multiLabel whether the labels are combinations, which need not recur
     */
    static Optional<List<Row>> assign(List<Row> rows, List<String> names, boolean multiLabel) {
        Map<String, String> firstName = new HashMap<>();
        Set<String> spread = new HashSet<>();
        List<String> labels = new ArrayList<>(rows.size());
        List<Row> grouped = new ArrayList<>(rows.size());
        for (int i = 0; i < rows.size(); i++) {
            String label = multiLabel ? "" : rows.get(i).label();
            String name = RepeatedNames.isMissing(names.get(i)) ? "" : names.get(i);
            String first = firstName.putIfAbsent(label, name);
            if (first != null && (name.isEmpty() || !first.equals(name))) {
                spread.add(label);
            }
            labels.add(label);
            grouped.add(rows.get(i).inGroup(name));
        }
        boolean canBeHeldOut = 2 * labels.stream().filter(spread::contains).count() > rows.size();
        return canBeHeldOut ? Optional.of(grouped) : Optional.empty();
    }
}
