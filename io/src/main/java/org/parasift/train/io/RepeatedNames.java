package org.parasift.train.io;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Counts how often the values of one field recur with different texts, as the name of an article does. Not thread-safe. */
final class RepeatedNames {
    /** Matches {@code sport} and {@code Wall Street}, but neither {@code a}, {@code doc7} nor a headline. */
    private static final Pattern CATEGORY = Pattern.compile("\\p{L}{3,}(?:[ /&]+\\p{L}+)?");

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

    /** Counts a record that has a text, by the value that it has in the field. */
    void add(String name, DataRecord record) {
        if (name.isBlank()) {
            beginsUnnamed |= rows == 0;
            unnamed++;
            return;
        }
        rows++;
        long key = hash(name);
        boolean isNewText = texts.add(key + record.text(Field.TEXT).hashCode());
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
