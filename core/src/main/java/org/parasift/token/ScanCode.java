package org.parasift.token;

import java.util.Arrays;

/**
 * The block scanner's 4-bit character classes. The bits of a code are 16 positions apart in a long, so shifting and
 * combining the codes of 16 characters yields four 16-bit masks.
 */
final class ScanCode {
    private static final long A = 1L << 15;
    private static final long B = 1L << 31;
    private static final long C = 1L << 47;
    private static final long D = 1L << 63;

    /** Whitespace, punctuation or a symbol that is never part of a word. */
    static final long BLANK = 0;

    static final long LETTER = A;
    static final long DIGIT = B;
    static final long CONNECTOR = A | B;

    /** Letters with special handling: Hangul words have their own kind, and Hebrew words may contain quotes. */
    static final long HANGUL = A | D;

    static final long HEBREW = B | D;

    /** A mark that never composes with its base, such as a Hindi vowel sign. It is treated as a letter. */
    static final long MARK = A | B | D;

    /** Characters that join two letters, two digits or either, and those that do so only with a tailoring. */
    private static final long MID_LETTER = C;

    private static final long MID_NUMBER = D;
    private static final long MID_BOTH = C | D;
    private static final long ACCENT = A | C;
    private static final long HYPHEN = B | C;

    /** Requires the state machine: composable marks, joiners, emoji, surrogates and scripts with special rules. */
    static final long COMPLEX = A | B | C | D;

    private static final long[] OF_CLASS = new long[WordClass.values().length];

    static {
        Arrays.fill(OF_CLASS, COMPLEX);
        set(BLANK, WordClass.OTHER, WordClass.CR, WordClass.LF, WordClass.NEWLINE, WordClass.W_SEG_SPACE);
        set(BLANK, WordClass.DOUBLE_QUOTE, WordClass.PICTOGRAPH);
        set(LETTER, WordClass.ALETTER);
        set(HEBREW, WordClass.HEBREW_LETTER);
        set(DIGIT, WordClass.NUMERIC);
        set(CONNECTOR, WordClass.EXTEND_NUM_LET);
        set(MID_LETTER, WordClass.MID_LETTER);
        set(MID_NUMBER, WordClass.MID_NUM);
        set(MID_BOTH, WordClass.MID_NUM_LET, WordClass.SINGLE_QUOTE);
        set(ACCENT, WordClass.ACCENT);
        set(HYPHEN, WordClass.HYPHEN);
    }

    private ScanCode() {}

    private static void set(long code, WordClass... classes) {
        for (WordClass one : classes) {
            OF_CLASS[one.ordinal()] = code;
        }
    }

    /** Returns the code for a word class and {@link KindFlags}. */
    static long of(WordClass wordClass, int content) {
        if (wordClass == WordClass.EXTEND && content == 0) {
            return MARK;
        }
        if (wordClass == WordClass.ALETTER && content == KindFlags.HANGUL) {
            return HANGUL;
        }
        long code = OF_CLASS[wordClass.ordinal()];
        boolean usual = (code == LETTER || code == HEBREW)
                ? content == KindFlags.LETTER
                : code == DIGIT ? (content & KindFlags.DIGIT) != 0 : code != BLANK || KindFlags.isToken(content) == 0;
        return usual ? code : COMPLEX;
    }

    /** Tests whether a code starts a word after any blank character. Hebrew does not, because it may join a quote. */
    static boolean isWord(long code) {
        return code == LETTER || code == DIGIT || code == CONNECTOR || code == HANGUL;
    }
}
