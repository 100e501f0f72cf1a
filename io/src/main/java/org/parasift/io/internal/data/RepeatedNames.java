package org.parasift.io.internal.data;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Counts how often the values of one field recur with different texts, as the name of an article does. Not thread-safe. */
public final class RepeatedNames {
    /** A letter of a script that puts spaces between words. */
    private static final String LETTER = "[\\p{L}&&[^\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsThai}]]";

    /** Matches {@code sport} and {@code Wall Street}, but neither {@code a}, {@code doc7} nor a headline. */
    private static final Pattern CATEGORY = Pattern.compile(LETTER + "{3,}(?:[ /&]+" + LETTER + "+)?|\\p{IsHan}{2,4}");

    /** Matches a blank, and what R, pandas, databases and spreadsheets write for a missing value. */
    private static final Pattern MISSING = Pattern.compile("(?i)|na|<na>|#?n/a|nan|null|none|\\\\N|-");

    private static final Pattern DIGITS = Pattern.compile("[0-9]+");

    /** Shorter texts can be alike without being copies, as the lines of a list are. */
    private static final int SHORTEST_NEAR_COPY = 80;

    /** The fraction of a text that a near-copy leaves unchanged. */
    private static final double UNCHANGED = 0.8;

    private final boolean mergesNearCopies;

    /** The last text of each name, if near-copies are merged. */
    private final Map<Long, String> lastTexts = new HashMap<>();

    private final Set<Long> names = new HashSet<>();

    /** The different pairs of a name and a text. A record that was crawled twice counts once. */
    private final Set<Long> texts = new HashSet<>();

    private final Set<Long> numbers = new HashSet<>();
    private long rows;
    private long unnamed;
    private long consecutive;

    /** The number of names that have the paragraph number 0 or 1. */
    private long starts;

    private boolean beginsUnnamed;
    private boolean hasOnlyCategories = true;
    private String example = "";
    private long line;

    /** Merging counts a text and its near-copies once. It holds a text per name, so it suits only a bounded sample. */
    RepeatedNames(boolean mergesNearCopies) {
        this.mergesNearCopies = mergesNearCopies;
    }

    /** Counts a record that has a text, by the value that it has in the field. */
    void add(String name, DataRecord record) {
        if (isMissing(name)) {
            beginsUnnamed |= rows == 0;
            unnamed++;
            return;
        }
        rows++;
        long key = hash(name);
        String text = record.text(Field.TEXT);
        String last = mergesNearCopies ? lastTexts.put(key, text) : null;
        boolean isNewText = (last == null || !areNearCopies(last, text)) && texts.add(key + text.hashCode());
        if (names.add(key)) {
            hasOnlyCategories = hasOnlyCategories && CATEGORY.matcher(name).matches();
        } else if (isNewText && example.isEmpty()) {
            example = name;
            line = record.line();
        }
        if (record.value(Field.PARAGRAPH).isPresent()) {
            int number = ArticleRows.number(record.text(Field.PARAGRAPH));
            long place = key + number;
            if (number >= 0 && numbers.add(place)) {
                starts += number <= 1 && !numbers.contains(key + 1 - number) ? 1 : 0;
                consecutive += (numbers.contains(place - 1) ? 1 : 0) + (numbers.contains(place + 1) ? 1 : 0);
            }
        }
    }

    /** Returns whether a value is blank, or stands for a missing one. */
    public static boolean isMissing(String name) {
        return name.isEmpty() || MISSING.matcher(name.strip()).matches();
    }

    /** Returns whether two texts differ only in their numbers and in one short passage, as two fetches of a page do. */
    private static boolean areNearCopies(String one, String other) {
        String first = DIGITS.matcher(one).replaceAll("0");
        String second = DIGITS.matcher(other).replaceAll("0");
        int shorter = Math.min(first.length(), second.length());
        int start = 0;
        while (start < shorter && first.charAt(start) == second.charAt(start)) {
            start++;
        }
        int end = 0;
        while (start + end < shorter
                && first.charAt(first.length() - 1 - end) == second.charAt(second.length() - 1 - end)) {
            end++;
        }
        return start + end >= Math.max(SHORTEST_NEAR_COPY, UNCHANGED * Math.max(first.length(), second.length()));
    }

    /** Returns a 64-bit FNV-1a hash, because the 32 bits of a string collide in a large table. */
    private static long hash(String name) {
        long hash = 0xCBF29CE484222325L;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * 0x100000001B3L;
        }
        return hash * 0x9E3779B97F4A7C15L;
    }

    /** Returns the number of texts that share their name with an earlier, different one. */
    long repeats() {
        return (long) texts.size() - names.size();
    }

    /** Returns the {@link #repeats} as a fraction of the different texts. */
    double fraction() {
        return (double) repeats() / Math.max(1, texts.size());
    }

    /** Returns whether any name occurs twice, even with the same text. */
    boolean anyRecurs() {
        return rows > names.size();
    }

    boolean isConstant() {
        return names.size() == 1;
    }

    /** Returns whether some rows have a name and others have none. */
    boolean hasGaps() {
        return rows > 0 && unnamed > 0;
    }

    /** Returns whether the first row has a name and most have none, as when only the first row of each article does. */
    boolean isSparse() {
        return !beginsUnnamed && unnamed > rows + 1;
    }

    /** Returns whether the rows of a name mostly have consecutive paragraph numbers. */
    boolean isNumbered() {
        return 2 * consecutive > repeats();
    }

    /** Returns whether several names, and most of them, count their rows from 0 or 1. */
    boolean startsAgain() {
        return starts > 1 && 2 * starts > names.size();
    }

    /** Returns whether every name is a word or two. */
    boolean hasOnlyCategories() {
        return hasOnlyCategories;
    }

    /** Returns the first name that recurs with another text, or an empty string. */
    String example() {
        return example;
    }

    /** Returns the line in which the {@link #example} recurs, or 0. */
    long line() {
        return line;
    }
}
