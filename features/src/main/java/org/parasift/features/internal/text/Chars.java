package org.parasift.features.internal.text;

/**
 * Provides {@link Character} predicates from a table. The JDK's own dispatch over Unicode planes, inlined at every call, takes
 * a seventh of the JIT compiler's time when cleaning a corpus.
 */
public final class Chars {
    private static final int KNOWN = 1;
    private static final int UPPER = 1 << 1;
    private static final int LOWER = 1 << 2;
    private static final int LETTER = 1 << 3;
    private static final int DIGIT = 1 << 4;
    private static final int SPACE = 1 << 5;

    /** Filled on first use. Threads may race, because they write the same byte. */
    private static final byte[] FLAGS = new byte[Character.MAX_VALUE + 1];

    private Chars() {}

    public static boolean isUpper(char c) {
        return (flags(c) & UPPER) != 0;
    }

    /** Returns 1 for an upper-case letter and 0 otherwise, for counting without a branch. */
    static int countUpper(char c) {
        return (flags(c) & UPPER) / UPPER;
    }

    public static boolean isLower(char c) {
        return (flags(c) & LOWER) != 0;
    }

    public static boolean isLetter(char c) {
        return (flags(c) & LETTER) != 0;
    }

    public static boolean isDigit(char c) {
        return (flags(c) & DIGIT) != 0;
    }

    public static boolean isLetterOrDigit(char c) {
        return (flags(c) & (LETTER | DIGIT)) != 0;
    }

    /** Tests for whitespace, including no-break spaces. */
    public static boolean isSpace(char c) {
        return (flags(c) & SPACE) != 0;
    }

    private static int flags(char c) {
        int flags = FLAGS[c];
        return flags != 0 ? flags : compute(c);
    }

    private static int compute(char c) {
        int flags = KNOWN
                | (Character.isUpperCase(c) ? UPPER : 0)
                | (Character.isLowerCase(c) ? LOWER : 0)
                | (Character.isLetter(c) ? LETTER : 0)
                | (Character.isDigit(c) ? DIGIT : 0)
                | (Character.isWhitespace(c) || Character.isSpaceChar(c) ? SPACE : 0);
        FLAGS[c] = (byte) flags;
        return flags;
    }
}
