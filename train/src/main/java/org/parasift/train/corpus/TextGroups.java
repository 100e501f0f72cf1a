package org.parasift.train.corpus;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.parasift.io.internal.record.NameValues;

/** Decides whether standalone texts that share a name, such as that of their article or product, can share a fold. */
final class TextGroups {
    private TextGroups() {}

    /**
     * Returns the group of each row, which is an empty string if it has none. Returns empty if the names cannot be held out,
     * because most rows have a label that occurs under only one of them, so that no other fold could teach it.
     *
     * @param multiLabel whether the labels are combinations, which need not recur
     */
    static Optional<List<String>> assign(List<String> labels, List<String> names, boolean multiLabel) {
        List<String> groups = names.stream()
                .map(name -> NameValues.isMissing(name) ? "" : name)
                .toList();
        List<String> taught = multiLabel ? Collections.nCopies(labels.size(), "") : labels;
        Map<String, String> firstGroup = new HashMap<>();
        Set<String> spread = new HashSet<>();
        for (int i = 0; i < taught.size(); i++) {
            String first = firstGroup.putIfAbsent(taught.get(i), groups.get(i));
            if (first != null && (groups.get(i).isEmpty() || !first.equals(groups.get(i)))) {
                spread.add(taught.get(i));
            }
        }
        boolean canBeHeldOut = 2 * taught.stream().filter(spread::contains).count() > taught.size();
        return canBeHeldOut ? Optional.of(groups) : Optional.empty();
    }
}
