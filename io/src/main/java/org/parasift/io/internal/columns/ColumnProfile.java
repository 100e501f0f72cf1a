package org.parasift.io.internal.columns;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The statistics of one column, collected in bounded memory. Not thread-safe. */
public final class ColumnProfile {
    /** A column with this many different values is no longer counted. */
    private static final int MAX_DISTINCT = 1000;

    /** The number of chars by which values are compared. */
    private static final int PREFIX = 200;

    private static final Set<String> MISSING =
            Set.of("", "NA", "N/A", "#N/A", "NaN", "nan", "<NA>", "NULL", "null", "\\N");

    /** Also stands for a missing value, if a column has nothing else. */
    private static final Pattern PLACEHOLDER = Pattern.compile("None|undefined|-++|\\[]|\\{}");

    /** Names of people and places have fewer words on average. */
    private static final double MIN_PROSE_WORDS = 2.5;

    /** A word, or about as much of a script without spaces. */
    private static final Pattern WORD = Pattern.compile(
            "[\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}]{1,2}|[\\p{IsThai}\\p{IsLao}\\p{IsKhmer}\\p{IsMyanmar}]{1,4}|\\p{L}[\\S&&\\P{IsHan}]*+");

    private final String name;
    private final Map<String, Long> counts = new LinkedHashMap<>();

    private long filled;

    /** The number of cells whose values were counted. */
    private long counted;

    /** The kinds of the different values; null until they are needed, because most columns are never examined. */
    private @Nullable Summary summary;

    /** What a column holds, as far as it matters for the choice of the text. */
    enum Contents {
        NOTHING("is empty"),
        NUMBERS("holds numbers"),
        /** Codes, dates and addresses. */
        IDS("holds ids"),
        /** Anything else, including single words. */
        TEXTS("holds texts");

        /** The words that follow the name of a column in a message. */
        final String phrase;

        Contents(String phrase) {
            this.phrase = phrase;
        }
    }

    private record Summary(ValueKind kind, Contents contents, double meanWords) {}

    ColumnProfile(String name) {
        this.name = name;
    }

    void add(String cell) {
        String value = key(cell);
        if (MISSING.contains(value)) {
            return;
        }
        filled++;
        if (isCounted()) {
            counted++;
            summary = counts.merge(value, 1L, Long::sum) == 1 ? null : summary;
        }
    }

    private static String key(String cell) {
        String value = cell.strip();
        return value.length() <= PREFIX ? value : value.substring(0, PREFIX) + value.hashCode();
    }

    static long words(String value) {
        return WORD.matcher(value).results().count();
    }

    /** Returns the name or number by which an option selects the column. */
    public String name() {
        return name;
    }

    /** Returns the number of different values, or a lower bound if there are very many. */
    public int distinct() {
        return counts.size();
    }

    /** Returns the values with their frequencies, the most frequent first. Long values are truncated. */
    public List<Map.Entry<String, Long>> values() {
        return counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .toList();
    }

    /** Returns the number of cells that have a value. */
    long filled() {
        return filled;
    }

    boolean contains(String cell) {
        return counts.keySet().stream().anyMatch(key(cell)::equalsIgnoreCase);
    }

    private boolean isCounted() {
        return counts.size() < MAX_DISTINCT;
    }

    /** Returns whether the column has a limited set of values that recur. */
    boolean isCategorical() {
        return filled > 0 && isCounted() && 3L * distinct() <= 2 * filled;
    }

    private Summary summary() {
        if (summary == null) {
            Map<ValueKind, Integer> kinds = new EnumMap<>(ValueKind.class);
            int numbers = 0;
            int ids = 0;
            long words = 0;
            for (String value : counts.keySet()) {
                ValueKind kind = ValueKind.of(value);
                kinds.merge(kind, 1, Integer::sum);
                numbers += kind == ValueKind.INTEGER || kind == ValueKind.FRACTION ? 1 : 0;
                ids += kind == ValueKind.REFERENCE || (kind == ValueKind.WORDS && ValueKind.isCode(value)) ? 1 : 0;
                words += words(value);
            }
            ValueKind commonest = kinds.keySet().stream()
                    .max(Comparator.comparing(kinds::get))
                    .orElse(ValueKind.WORDS);
            summary = new Summary(commonest, contents(numbers, ids), (double) words / Math.max(1, distinct()));
        }
        return summary;
    }

    /** A column holds texts unless three quarters of the different values are something else. */
    private Contents contents(int numbers, int ids) {
        if (counts.keySet().stream().allMatch(PLACEHOLDER.asMatchPredicate())) {
            return Contents.NOTHING;
        }
        if (4 * numbers >= 3 * distinct()) {
            return Contents.NUMBERS;
        }
        return 4 * (numbers + ids) >= 3 * distinct() ? Contents.IDS : Contents.TEXTS;
    }

    /** Returns the kind of most of the different values. */
    ValueKind kind() {
        return summary().kind;
    }

    Contents contents() {
        return summary().contents;
    }

    boolean holdsTexts() {
        return contents() == Contents.TEXTS;
    }

    /** Describes a column that is read although it holds no texts. */
    String warning(String subject) {
        return subject + " " + contents().phrase + (contents() == Contents.NOTHING ? "" : ", which are read as texts");
    }

    /** Returns how often a value occurs on average. */
    double rowsPerValue() {
        return (double) counted / Math.max(1, distinct());
    }

    /** Returns whether the values are phrases or sentences. */
    boolean isProse() {
        return meanWords() >= MIN_PROSE_WORDS;
    }

    /** Returns the mean number of words in the beginnings of the different values. */
    double meanWords() {
        return summary().meanWords;
    }
}
