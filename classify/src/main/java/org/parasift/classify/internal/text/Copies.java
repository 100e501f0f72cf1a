package org.parasift.classify.internal.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the exact copies in a sequence of texts. Most paragraphs of an article have a unique length, and those are never
 * hashed. Reusable, and owned by one thread.
 *
 * @param <T> a type that compares its characters in {@code equals}
 */
@SuppressWarnings("UndefinedEquals") // T is required to define it
public final class Copies<T extends CharSequence> {
    private static final int LENGTHS = 1024;
    private static final int NONE = -1;
    private static final int SEVERAL = -2;

    /** For each length, modulo {@link #LENGTHS}, the index of the only text that has it. */
    private final int[] byLength = new int[LENGTHS];

    private final List<T> texts = new ArrayList<>();

    /** The last index of each text that shares its length. */
    private Map<T, Integer> latest = new HashMap<>();

    /** Creates an empty sequence. */
    public Copies() {
        clear();
    }

    /** Starts another sequence. */
    public void clear() {
        Arrays.fill(byLength, NONE);
        texts.clear();
        latest = new HashMap<>();
    }

    /** Appends a text, and returns the index of its nearest earlier copy, or -1. */
    public int add(T text) {
        int index = texts.size();
        texts.add(text);
        int length = text.length() % LENGTHS;
        int other = byLength[length];
        byLength[length] = other == NONE ? index : SEVERAL;
        if (other == NONE) {
            return NONE;
        }
        if (other != SEVERAL) {
            latest.put(texts.get(other), other);
        }
        Integer copy = latest.put(text, index);
        return copy == null ? NONE : copy;
    }
}
