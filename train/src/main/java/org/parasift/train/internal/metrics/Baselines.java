package org.parasift.train.internal.metrics;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.parasift.train.corpus.Example;

/**
 * Rules that detect spam without training. They apply when the labels are {@code spam} and one other; for other label
 * sets, the baseline predicts the most frequent label.
 */
public enum Baselines {
    /** Flags paragraphs after the first that have under 110 characters and do not end like a sentence. */
    TWO_LINE_RULE("two-line rule") {
        @Override
        boolean isSpam(String text, int paragraph) {
            return paragraph > 0
                    && text.length() < 2 * 110
                    && text.codePointCount(0, text.length()) < 110
                    && !endsLikeSentence(text);
        }
    },
    /** Flags paragraphs that lack terminal punctuation or have under five words, as the C4 corpus does. */
    C4_LINE_FILTER("C4 line filter") {
        @Override
        boolean isSpam(String text, int paragraph) {
            return ".!?\"”".indexOf(text.charAt(text.length() - 1)) < 0 || !hasWords(5, text);
        }
    },
    /** Flags paragraphs with under twelve words. */
    UNDER_12_WORDS("under 12 words") {
        @Override
        boolean isSpam(String text, int paragraph) {
            return !hasWords(12, text);
        }
    };

    /** The label that the rules predict. */
    public static final String SPAM = "spam";

    private final String title;

    Baselines(String title) {
        this.title = title;
    }

    /** Returns the name used in reports. */
    public String title() {
        return title;
    }

    /** Returns whether this rule classifies a row as spam. */
    public boolean isSpam(Example example) {
        return isSpam(example.text(), example.paragraph());
    }

    abstract boolean isSpam(String text, int paragraph);

    /** Returns each baseline that applies to these rows, by name, as a function from a row to its predicted label. */
    public static Map<String, Function<Example, String>> applicable(List<String> labels, List<Example> rows) {
        Map<String, Function<Example, String>> all = new TreeMap<>();
        if (labels.size() == 2 && labels.contains(SPAM)) {
            String other = labels.get(1 - labels.indexOf(SPAM));
            for (Baselines rule : values()) {
                all.put(rule.title, row -> rule.isSpam(row) ? SPAM : other);
            }
            return all;
        }
        return mostFrequent(labels, rows);
    }

    /** Returns the baseline with a name from {@link #applicable} or {@link #mostFrequent}. */
    public static Function<Example, String> named(String name, List<String> labels, List<Example> rows) {
        Map<String, Function<Example, String>> all = new TreeMap<>(applicable(labels, rows));
        all.putAll(mostFrequent(labels, rows));
        return Objects.requireNonNull(all.get(name), name);
    }

    /** Returns the baseline that suits any labels, by its name. */
    public static Map<String, Function<Example, String>> mostFrequent(List<String> labels, List<Example> rows) {
        Map<String, Long> count = rows.stream().collect(Collectors.groupingBy(Example::label, Collectors.counting()));
        String most = labels.stream()
                .max(Comparator.comparingLong(label -> count.getOrDefault(label, 0L))) // a tie goes to the first
                .orElseThrow();
        return Map.of("most frequent label", row -> most);
    }

    /** Closing quotes and brackets after the mark do not matter: {@code "Go home."} ends like a sentence. */
    private static boolean endsLikeSentence(String text) {
        int end = text.length();
        while (end > 0 && "\"”’')".indexOf(text.charAt(end - 1)) >= 0) {
            end--;
        }
        return end > 0 && ".!?…".indexOf(text.charAt(end - 1)) >= 0;
    }

    /** Returns whether a text has at least this many whitespace-separated words. */
    private static boolean hasWords(int enough, String text) {
        int words = 0;
        boolean inside = false;
        for (int i = 0; i < text.length() && words < enough; i++) {
            char c = text.charAt(i);
            // Fast path for characters that are not whitespace.
            boolean space = (c <= ' ' || c > '~') && (Character.isWhitespace(c) || Character.isSpaceChar(c));
            if (!space && !inside) {
                words++;
            }
            inside = !space;
        }
        return words == enough;
    }
}
