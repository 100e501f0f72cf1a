package org.parasift.train.corpus;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds rare labels that are probably misspellings of frequent ones, such as {@code trades} or {@code "trade"} for {@code
 * trade}. Unlike {@link LabelSpellings}, it merges nothing, because the labels may be distinct.
 */
final class SimilarLabels {
    /** A label is suspect only if it has at most this many rows, and a similar one has {@link #MIN_RATIO} times as many. */
    private static final int MAX_ROWS = 10;

    private static final int MIN_RATIO = 5;

    /** In shorter labels, punctuation is significant: {@code C} and {@code C++}. */
    private static final int MIN_LETTERS = 3;

    /** In shorter labels, one letter is significant: {@code Iran} and {@code Iraq}. */
    private static final int MIN_LETTERS_FOR_TYPO = 5;

    /** A longer value is a text in the wrong column. */
    private static final int MAX_LETTERS = 200;

    /** The most letters that a plural adds. */
    private static final int MAX_LENGTH_DIFFERENCE = 2;

    private static final Pattern NOT_LETTER = Pattern.compile("[^\\p{L}\\p{M}]");

    private final Map<String, String> warnings = new HashMap<>();

    private record Label(String name, int rows, String letters, boolean hasDigits) {
        static Label of(String name, int rows) {
            String letters = NOT_LETTER.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
            return new Label(name, rows, letters, name.chars().anyMatch(Character::isDigit));
        }

        /** Returns the letters, each way to omit one, and the singular. Labels that resemble each other share one of these. */
        Stream<String> variants() {
            Stream<String> shorter = IntStream.range(0, letters.length())
                    .mapToObj(i -> letters.substring(0, i) + letters.substring(i + 1));
            String stem = letters.endsWith("es") ? letters.substring(0, letters.length() - "es".length()) : letters;
            String withY = letters.endsWith("ies") ? stem.substring(0, stem.length() - 1) + "y" : letters;
            return Stream.concat(Stream.of(letters, stem, withY), shorter).distinct();
        }

        boolean resembles(Label other) {
            int length = Math.min(letters.length(), other.letters.length());
            if (length < MIN_LETTERS) {
                return false;
            }
            return letters.equals(other.letters)
                    || isPlural(letters, other.letters)
                    || isPlural(other.letters, letters)
                    || (length >= MIN_LETTERS_FOR_TYPO && differByOneEdit(letters, other.letters));
        }
    }

    /** Compares the labels of all rows. Only those with a common variant are compared, which keeps the time linear. */
    SimilarLabels(Stream<String> labelOfEachRow) {
        Map<String, Integer> counts = LabelCounts.of(labelOfEachRow);
        if (counts.values().stream().allMatch(rows -> rows > MAX_ROWS)) {
            return;
        }
        Map<String, List<Label>> frequentByVariant = new HashMap<>();
        int longest = 0;
        // The most frequent labels come first, so those that a label can resemble are indexed before it.
        for (Map.Entry<String, Integer> count : counts.entrySet()) {
            Label label = Label.of(count.getKey(), count.getValue());
            if (label.hasDigits()) {
                continue; // labels such as "1-2 stars" and "12 stars" form scales
            }
            if (label.rows() <= MAX_ROWS && label.letters().length() <= longest + MAX_LENGTH_DIFFERENCE) {
                label.variants()
                        .flatMap(variant -> frequentByVariant.getOrDefault(variant, List.of()).stream())
                        .filter(frequent -> frequent.rows() >= MIN_RATIO * label.rows() && label.resembles(frequent))
                        .min(Comparator.comparingInt(Label::rows).reversed().thenComparing(Label::name))
                        .ifPresent(frequent -> warnings.put(label.name(), describe(label, frequent)));
            }
            if (label.rows() >= MIN_RATIO && label.letters().length() <= MAX_LETTERS) {
                longest = Math.max(longest, label.letters().length());
                label.variants()
                        .forEach(variant -> frequentByVariant
                                .computeIfAbsent(variant, first -> new ArrayList<>())
                                .add(label));
            }
        }
    }

    /** Returns the warning for the rows that have a label, if it is suspect. */
    Optional<String> warning(String label) {
        return Optional.ofNullable(warnings.get(label));
    }

    private static String describe(Label rare, Label frequent) {
        return "rare label " + quote(rare.name()) + " resembles " + quote(frequent.name()) + " (" + frequent.rows()
                + " rows), but counts as a separate label";
    }

    private static boolean isPlural(String plural, String singular) {
        if (plural.endsWith("ies") && singular.endsWith("y")) {
            return plural.equals(singular.substring(0, singular.length() - 1) + "ies");
        }
        return plural.startsWith(singular)
                && plural.substring(singular.length()).matches("e?s");
    }

    /** Returns whether one letter is added, removed or replaced, or two adjacent ones are swapped. */
    private static boolean differByOneEdit(String one, String other) {
        int start = 0;
        int end = one.length();
        int otherEnd = other.length();
        while (start < end && start < otherEnd && one.charAt(start) == other.charAt(start)) {
            start++;
        }
        while (start < end && start < otherEnd && one.charAt(end - 1) == other.charAt(otherEnd - 1)) {
            end--;
            otherEnd--;
        }
        if (end - start == 2 && otherEnd - start == 2) {
            return one.charAt(start) == other.charAt(start + 1) && one.charAt(start + 1) == other.charAt(start);
        }
        return end - start <= 1 && otherEnd - start <= 1;
    }
}
