package org.parasift.features.internal.text;

import org.parasift.features.internal.hash.DistinctKeys;
import org.parasift.features.internal.hash.FeatureKeys;

/**
 * Counts the short lines of an article that have the same shape apart from their words and numbers, such as timeline
 * dates, list entries or menu links. Reusable and not thread-safe.
 */
public final class LineShapes {
    private static final int MAX_LENGTH = 60;

    private final DistinctKeys shapes = new DistinctKeys();
    /** The id of each line's shape, or -1 for a long line. */
    private int[] shape = new int[64];

    /** The number of lines with each shape. */
    private int[] lines = new int[64];

    /** Counts, for each paragraph, the others with the same shape. Long paragraphs get 0. */
    public void count(ArticleText text, float[] into) {
        int size = text.paragraphs();
        shape = Buffers.fit(shape, size);
        lines = Buffers.zeroed(lines, size);
        shapes.clear(size);
        for (int p = 0; p < size; p++) {
            boolean isShort = text.length(p) <= MAX_LENGTH;
            shape[p] = isShort ? shapes.number(key(text.chars(), text.start(p), text.length(p))) : -1;
            if (isShort) {
                lines[shape[p]]++;
            }
        }
        for (int p = 0; p < size; p++) {
            into[p] = shape[p] < 0 ? 0 : lines[shape[p]] - 1;
        }
    }

    /** Returns the key of a line's shape, which is equal for {@code 24 May 2022} and {@code 3 March 1999}. */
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

    /** Maps a character to its class: lower-case word, capitalized word, number, or the character itself. */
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
