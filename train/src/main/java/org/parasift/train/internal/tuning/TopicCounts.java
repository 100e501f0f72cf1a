package org.parasift.train.internal.tuning;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.parasift.io.internal.numerals.NumberFormats;

/**
 * The errors of a topic filter on a user's labelled articles, before and after its correction. Each article is scored by a
 * correction that was trained without it.
 *
 * @param relevant the number of relevant articles, of which some are lost
 * @param others the number of off-topic articles, of which some are kept
 */
public record TopicCounts(int relevant, int lostBefore, int lostAfter, int others, int keptBefore, int keptAfter) {
    /** Replacing the topic model removes the manifest entries that start with {@code topic.}. */
    private static final String PREFIX = "topic.correction.";

    private static final List<String> NAMES =
            List.of("relevant", "lostBefore", "lostAfter", "others", "keptBefore", "keptAfter");

    /** Losing this many relevant articles, and this fraction of them, is worth advice. */
    private static final int MANY = 3;

    private static final double MANY_OF_ALL = 0.2;

    /** Reads the counts of a model's manifest, if it has any. */
    public static Optional<TopicCounts> of(Map<String, String> manifest) {
        int[] counts = NAMES.stream()
                .map(name -> manifest.getOrDefault(PREFIX + name, ""))
                .filter(count -> count.matches("[0-9]{1,9}"))
                .mapToInt(Integer::parseInt)
                .toArray();
        return counts.length < NAMES.size()
                ? Optional.empty()
                : Optional.of(new TopicCounts(counts[0], counts[1], counts[2], counts[3], counts[4], counts[5]));
    }

    /** Returns the counts by the names of the components. */
    public SortedMap<String, Integer> byName() {
        List<Integer> counts = List.of(relevant, lostBefore, lostAfter, others, keptBefore, keptAfter);
        SortedMap<String, Integer> named = new TreeMap<>();
        IntStream.range(0, counts.size()).forEach(i -> named.put(NAMES.get(i), counts.get(i)));
        return named;
    }

    public void addTo(Map<String, String> manifest) {
        byName().forEach((name, count) -> manifest.put(PREFIX + name, Integer.toString(count)));
    }

    /** Describes the counts, with any advice. There is nothing to say if the filter made no error. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (lostBefore + keptBefore + lostAfter + keptAfter == 0) {
            return lines;
        }
        lines.add(line("relevant articles lost", relevant, lostBefore, lostAfter));
        lines.add(line("other articles kept", others, keptBefore, keptAfter));
        if (relevant == 0) {
            lines.add("Also label relevant articles, which protects similar ones and shows how many are lost.");
        } else if (lostAfter >= Math.max(MANY, MANY_OF_ALL * relevant)) {
            lines.add("Label more relevant articles. For another topic, use parasift train-topic.");
        }
        return lines;
    }

    private static String line(String what, int all, int before, int after) {
        return what + " in cross-validation: " + NumberFormats.grouped(before) + " of " + NumberFormats.grouped(all)
                + " before, " + NumberFormats.grouped(after) + " after";
    }
}
