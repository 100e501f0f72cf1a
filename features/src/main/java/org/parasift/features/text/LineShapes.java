package org.parasift.features.text;

import java.util.Arrays;
import org.parasift.features.hash.DistinctKeys;
import org.parasift.features.hash.FeatureKeys;

/**
 * Counts the short lines of an article that have the same shape apart from their words and numbers, such as timeline
 * dates, list entries or menu links. Reusable and not thread-safe.
 */
public final class LineShapes {
    private static final int LONGEST = 60;

    private final DistinctKeys shapes = new DistinctKeys();
    /** The number of each line's shape, -1 of a long one. */
    private int[] shape = new int[64];

    /** How many lines have each shape. */
    private int[] lines = new int[64];

    /** Writes for each paragraph how many others have its shape; 0 for a long one. */
    public void count(ArticleText text, float[] into) {
        int size = text.paragraphs();
        if (shape.length < size) {
            shape = new int[Math.max(size, 2 * shape.length)];
            lines = new int[shape.length];
        }
        shapes.clear(size);
        Arrays.fill(lines, 0, size, 0);
        for (int p = 0; p < size; p++) {
            boolean isShort = text.length(p) <= LONGEST;
            shape[p] = isShort ? shapes.number(key(text.chars(), text.start(p), text.length(p))) : -1;
            if (isShort) {
                lines[shape[p]]++;
            }
        }
        for (int p = 0; p < size; p++) {
            into[p] = shape[p] < 0 ? 0 : lines[shape[p]] - 1;
        }
    }

    /** The same for lines that differ in letters and digits alone: {@code 24 May 2022} and {@code 3 March 1999}. */
    private static long key(char[] chars, int start, int length) {
        long key = 1;
        int last = 0;
        for (int i = start; i < start + length; i++) {
            int kind = kind(chars[i], last);
            if (kind != last) {
                key = FeatureKeys.mix(key, kind);
                last = kind;
            }
        }
        return key;
    }

    /** A word in small letters, one with a capital, a number, or the char itself. */
    private static int kind(char c, int last) {
        if (Chars.isUpper(c)) {
            return 'A';
        }
        if (Chars.isLetter(c)) {
            return last == 'A' ? 'A' : 'a';
        }
        return Chars.isDigit(c) ? '0' : c;
    }
}
