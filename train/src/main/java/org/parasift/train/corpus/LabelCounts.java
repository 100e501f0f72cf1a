package org.parasift.train.corpus;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.io.internal.numerals.NumberFormats;

/** Lists the most frequent labels for the summary of a corpus. */
final class LabelCounts {
    private static final int LISTED = 10;

    private LabelCounts() {}

    /** Returns a space and a list such as {@code (on-topic 90, spam 30)}, or an empty string if there is no label. */
    static String inParentheses(Stream<String> occurrences) {
        Map<String, Long> counts =
                occurrences.collect(Collectors.groupingBy(label -> label, TreeMap::new, Collectors.counting()));
        if (counts.isEmpty()) {
            return "";
        }
        String listed = counts.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(LISTED)
                .map(label -> label.getKey() + " " + label.getValue())
                .collect(Collectors.joining(", "));
        int omitted = counts.size() - LISTED;
        return " (" + listed + (omitted > 0 ? ", and " + NumberFormats.count(omitted, "more label") : "") + ")";
    }
}
