package org.parasift.classify.internal.parts.markup;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Links the numbers that open paragraphs, as in "[2] Ibid.", to references in earlier text. Owned by one thread. */
final class NoteMarks {
    private static final int MAX_DIGITS = 3;
    private static final Pattern MARK = Pattern.compile("[\\[(]?\\^?(\\d{1,3})[\\]).:]{0,2} (?=\\S)");
    private static final Pattern REFERENCE =
            Pattern.compile("(?:\\[\\^?|\\D[.,;”\"] ?\\(?)(\\d{1,3})(?:[\\])]|$| \\p{Lu})");

    /** The most characters of a reference that precede its number, including a surrogate pair. */
    private static final int LONGEST_PREFIX = 5;

    /** The most that follow the first digit. */
    private static final int LONGEST_REST = MAX_DIGITS + 3;

    /** For each number, the first paragraph that refers to it. */
    private final Map<Integer, Integer> firstReference = new HashMap<>();

    /** The paragraphs before this one have been searched for references. */
    private int searched;

    /** Starts another text. */
    void clear() {
        firstReference.clear();
        searched = 0;
    }

    /** Returns 2 if a paragraph starts with a number that earlier text refers to, 1 for another number, or 0. */
    int classify(String[] texts, int paragraph) {
        String text = texts[paragraph];
        if (text.isEmpty() || !(isDigit(text.charAt(0)) || text.startsWith("[") || text.startsWith("("))) {
            return 0;
        }
        Matcher mark = MARK.matcher(text);
        if (!mark.lookingAt()) {
            return 0;
        }
        for (; searched < paragraph; searched++) {
            findReferences(texts[searched], searched);
        }
        return firstReference.getOrDefault(Integer.valueOf(mark.group(1)), paragraph) < paragraph ? 2 : 1;
    }

    /** Tries the pattern only around numbers, because searching whole paragraphs with it is ten times slower. */
    private void findReferences(String text, int paragraph) {
        int matched = 0;
        for (int at = 1; at < text.length(); at++) {
            if (isDigit(text.charAt(at)) && mayBeReference(text, at)) {
                Matcher reference = REFERENCE.matcher(text).useAnchoringBounds(false);
                reference.region(Math.max(matched, at - LONGEST_PREFIX), Math.min(text.length(), at + LONGEST_REST));
                if (reference.find()) {
                    firstReference.putIfAbsent(Integer.valueOf(reference.group(1)), paragraph);
                    matched = reference.end();
                }
            }
        }
    }

    private static boolean mayBeReference(String text, int digit) {
        int before = digit > 1 && text.charAt(digit - 1) == ' ' ? digit - 2 : digit - 1;
        return "[^(.,;”\"".indexOf(text.charAt(before)) >= 0;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
