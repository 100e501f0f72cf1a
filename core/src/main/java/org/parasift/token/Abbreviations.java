package org.parasift.token;

/** Implements {@link Tailoring#ABBREVIATION}: tokens such as U.S. and e.g. keep their final period. */
final class Abbreviations {
    private Abbreviations() {}

    /** Extends each abbreviation from {@code row} on to include its final period. */
    static void include(char[] chars, Tokens into, int row, int shift, int to) {
        for (int i = row; i < into.size; i++) {
            into.bounds[2 * i + 1] = end(chars, into.start(i) - shift, into.end(i) - shift, to) + shift;
        }
    }

    /** Returns the end of a token, after the period if it is an abbreviation. */
    private static int end(char[] chars, int start, int end, int to) {
        int length = end - start;
        if (length < 3 || (length & 1) == 0 || end == to || chars[end] != '.' || isSkippedAt(chars, end + 1, to)) {
            return end;
        }
        for (int i = start; i < end; i += 2) {
            boolean letter = (Characters.BMP[chars[i]] >>> Characters.CONTENT_SHIFT & KindFlags.LETTER) != 0;
            if (!letter || (i > start && chars[i - 1] != '.')) {
                return end;
            }
        }
        return end + 1;
    }

    private static boolean isSkippedAt(char[] chars, int at, int to) {
        if (at >= to) {
            return false;
        }
        int wordClass = Characters.properties(Character.codePointAt(chars, at, to)) & Characters.CLASS_MASK;
        return WordClass.of(wordClass).isSkipped();
    }
}
