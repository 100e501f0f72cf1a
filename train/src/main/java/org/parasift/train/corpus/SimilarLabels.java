package org.parasift.train.corpus;

import static org.parasift.io.internal.data.MalformedDataException.quote;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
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

    private static final Pattern NOT_LETTER = Pattern.compile("[^\\p{L}\\p{M}]");

    private final Map<String, String> warnings = new HashMap<>();

    private record Label(String name, int rows, String letters, boolean hasDigits) {
        static Label of(String name, int rows) {
            String letters = NOT_LETTER.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
            return new Label(name, rows, letters, name.chars().anyMatch(Character::isDigit));
        }

        /** Labels with digits, such as {@code 1-2 stars} and {@code 12 stars}, form scales and resemble nothing. */
        boolean resembles(Label other) {
            int length = Math.min(letters.length(), other.letters.length());
            if (length < MIN_LETTERS || hasDigits || other.hasDigits) {
                return false;
            }
            return letters.equals(other.letters)
                    || isPlural(letters, other.letters)
                    || isPlural(other.letters, letters)
                    || (length >= MIN_LETTERS_FOR_TYPO && differByOneEdit(letters, other.letters));
        }
    }

    /** Compares the labels of all rows. */
    SimilarLabels(Stream<String> labelOfEachRow) {
        Map<String, Integer> counts = new TreeMap<>();
        labelOfEachRow.forEach(label -> counts.merge(label, 1, Integer::sum));
        List<Label> labels = counts.entrySet().stream()
                .map(entry -> Label.of(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparingInt(Label::rows).reversed())
                .toList();
        for (Label rare : labels) {
            if (rare.rows() <= MAX_ROWS) {
                labels.stream()
                        .takeWhile(frequent -> frequent.rows() >= MIN_RATIO * rare.rows())
                        .filter(rare::resembles)
                        .findFirst()
                        .ifPresent(frequent -> warnings.put(rare.name(), describe(rare, frequent)));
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
