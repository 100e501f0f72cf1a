package org.parasift.classify.internal.parts.language;

/** Counts the letters of a text by script. A letter that stands for a syllable or a word counts as three. Reusable. */
@SuppressWarnings("missing-explicit-ctor") // exported only for Parasift's other jars
public final class Letters {
    private static final int DENSE_WEIGHT = 3;

    /** A text with this many lower-case words is prose rather than a list of names. */
    private static final int PROSE_WORDS = 4;

    int latin;
    int nonLatin;

    /** The words that start with a lower-case Latin letter. Lists of names have none. */
    private int lowerCaseWords;

    /** Returns the length of a text, with Hangul, kana and ideographs counted as several characters each. */
    public static int weightedLength(char[] text, int from, int to) {
        int length = 0;
        for (int i = from; i < to; i++) {
            length += isDense(text[i]) ? DENSE_WEIGHT : 1;
        }
        return length;
    }

    /** Replaces the counts with those of a text. */
    public void count(char[] text, int from, int to) {
        latin = 0;
        nonLatin = 0;
        lowerCaseWords = 0;
        char previous = ' ';
        for (int i = from; i < to; i++) {
            char c = text[i];
            if (c < 0x80) {
                latin += (char) ((c | 0x20) - 'a') < 26 ? 1 : 0;
                lowerCaseWords += previous == ' ' && c >= 'a' && c <= 'z' ? 1 : 0;
            } else {
                countBeyondAscii(c, previous == ' ');
            }
            previous = c;
        }
    }

    private void countBeyondAscii(char c, boolean startsWord) {
        if (!Character.isAlphabetic(c)) {
            return;
        }
        if (c < 0x370 || (c >= 0x1E00 && c < 0x1F00)) {
            latin++;
            lowerCaseWords += startsWord && Character.isLowerCase(c) ? 1 : 0;
        } else {
            nonLatin += isDense(c) ? DENSE_WEIGHT : 1;
        }
    }

    /** Returns whether the other scripts outweigh the Latin one. */
    public boolean areMostlyNonLatin() {
        return nonLatin > latin;
    }

    /** Returns whether the text has running words in the Latin script, rather than only names and titles. */
    public boolean formLatinProse() {
        return lowerCaseWords >= PROSE_WORDS;
    }

    int total() {
        return latin + nonLatin;
    }

    private static boolean isDense(char c) {
        return c >= 0x2E80 && c < 0xD800;
    }
}
