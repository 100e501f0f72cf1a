package org.parasift.train.internal.scoring;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Decision;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.text.TextTable;

/**
 * Measures how much text {@code clean} removes from the rows of each label. Unlike the metrics for rows, it includes the
 * segments that are removed inside lines.
 */
public record RemovedCharacters(SortedMap<String, Counts> byLabel) {
    /**
     * The totals of some rows. Characters are UTF-16 code units, without the line breaks between rows.
     *
     * @param segments the number of segments that were removed from the rows that remain
     */
    public record Counts(long characters, long removed, long segments) {
        Counts plus(Counts other) {
            return new Counts(characters + other.characters, removed + other.removed, segments + other.segments);
        }

        double fraction() {
            return (double) removed / Math.max(1, characters);
        }
    }

    /** Cleans the articles of the rows, and counts only those rows. */
    public static RemovedCharacters of(ArticleCleaner cleaner, List<Example> rows) {
        return new RemovedCharacters(Example.byArticle(rows).values().parallelStream()
                .flatMap(article -> count(cleaner, article))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Counts::plus, TreeMap::new)));
    }

    private static Stream<Map.Entry<String, Counts>> count(ArticleCleaner cleaner, List<Example> rows) {
        Example first = rows.getFirst();
        CleanedArticle cleaned = cleaner.clean(first.input());
        Map<Integer, Long> dropped = cleaned.segments().stream()
                .filter(segment -> segment.decision() == Decision.DROP)
                .collect(Collectors.groupingBy(segment -> segment.paragraph().index(), Collectors.counting()));
        return rows.stream().map(row -> {
            int length = row.text().length();
            int removed = length - cleaned.text(row.paragraph()).length();
            long segments = cleaned.isRemoved(row.paragraph()) ? 0 : dropped.getOrDefault(row.paragraph(), 0L);
            return Map.entry(row.label(), new Counts(length, removed, segments));
        });
    }

    /** Formats a table with one row per label. */
    public String text() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("text by label", "characters", "removed", "fraction", "segments removed"));
        byLabel.forEach((label, counts) -> rows.add(List.of(
                label,
                Long.toString(counts.characters),
                Long.toString(counts.removed),
                String.format(Locale.ROOT, "%.4f", counts.fraction()),
                Long.toString(counts.segments))));
        StringBuilder text = new StringBuilder("How much of each label's text cleaning removes\n");
        TextTable.append(text, rows);
        return text.toString();
    }

    /** Adds the member {@code characters}, with one object per label. */
    public void addTo(ObjectNode json) {
        ObjectNode labels = json.putObject("characters");
        byLabel.forEach((label, counts) -> labels.putObject(label)
                .put("total", counts.characters)
                .put("removed", counts.removed)
                .put("fraction", new BigDecimal(NumberFormats.probability(counts.fraction())))
                .put("segments", counts.segments));
    }
}
