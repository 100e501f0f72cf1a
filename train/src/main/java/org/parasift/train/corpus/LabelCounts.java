package org.parasift.train.corpus;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.io.internal.numerals.NumberFormats;

/** Counts the rows of each label. */
final class LabelCounts {
    private static final int LISTED = 10;

    private LabelCounts() {}

    /** Returns the count of each label, with the most frequent first. Ties are in alphabetical order. */
    static SequencedMap<String, Integer> of(Stream<String> occurrences) {
        Map<String, int[]> counts = new HashMap<>();
        occurrences.forEach(label -> counts.computeIfAbsent(label, first -> new int[1])[0]++);
        SequencedMap<String, Integer> sorted = new LinkedHashMap<>();
        counts.entrySet().stream()
                .sorted(Comparator.comparingInt((Map.Entry<String, int[]> label) -> -label.getValue()[0])
                        .thenComparing(Map.Entry::getKey))
                .forEachOrdered(label -> sorted.put(label.getKey(), label.getValue()[0]));
        return sorted;
    }

    /** Returns a space and a list such as {@code (on-topic 90, spam 30)}, or an empty string if there is no label. */
    static String inParentheses(Stream<String> occurrences) {
        Map<String, Integer> counts = of(occurrences);
        if (counts.isEmpty()) {
            return "";
        }
        String listed = counts.entrySet().stream()
                .limit(LISTED)
                .map(label -> label.getKey() + " " + label.getValue())
                .collect(Collectors.joining(", "));
        int omitted = counts.size() - LISTED;
        return " (" + listed + (omitted > 0 ? ", and " + NumberFormats.count(omitted, "more label") : "") + ")";
    }
}
