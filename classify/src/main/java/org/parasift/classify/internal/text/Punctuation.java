package org.parasift.classify.internal.text;

/**
 * Finds the kinds of punctuation in a text in one pass, as a set of flags. The layout step then skips its rules for the kinds
 * that a line lacks, instead of searching the line once for each mark.
 */
public final class Punctuation {
    /** The marks that end a sentence, in any script. */
    public static final String TERMINATORS = ".!?…。！？।॥؟۔։።။។";

    /** The marks that open a quotation in other styles than the English ones. */
    public static final String OTHER_QUOTES = "„‚«»‹›「";

    public static final int TERMINATOR = 1;
    public static final int OTHER_QUOTE = 1 << 1;
    public static final int CURLY_DOUBLE_QUOTE = 1 << 2;

    /** A single mark that may open a quotation. */
    public static final int SINGLE_QUOTE = 1 << 3;

    /** A bar, a tab or a run of spaces, any of which may separate the cells of a table. */
    public static final int CELL_BORDER = 1 << 4;

    /** A character at which a Markdown link, emphasis, code span or escape may start or end. */
    public static final int INLINE_SYNTAX = 1 << 5;

    /** All flags, for a text that has not been examined. */
    public static final int ANY = -1;

    private static final int SPACE = 1 << 6;
    private static final byte[] FLAGS = new byte[Character.MAX_VALUE + 1];

    static {
        define(TERMINATORS, TERMINATOR);
        define(OTHER_QUOTES, OTHER_QUOTE);
        define("“”", CURLY_DOUBLE_QUOTE);
        define("'‘", SINGLE_QUOTE);
        define("|\t", CELL_BORDER);
        define("\\`*_[]<", INLINE_SYNTAX);
        define(" ", SPACE);
    }

    private Punctuation() {}

    private static void define(String marks, int flag) {
        for (int i = 0; i < marks.length(); i++) {
            FLAGS[marks.charAt(i)] = (byte) flag;
        }
    }

    /** Returns whether a character has a flag. */
    public static boolean is(char c, int flag) {
        return (FLAGS[c] & flag) != 0;
    }

    /** Returns the flags of a range. */
    public static int in(char[] chars, int from, int to) {
        byte[] table = FLAGS;
        int found = 0;
        int repeated = 0;
        int previous = 0;
        for (int at = from; at < to; at++) {
            int flags = table[chars[at]];
            found |= flags;
            repeated |= flags & previous;
            previous = flags;
        }
        return (found & ~SPACE) | ((repeated & SPACE) == 0 ? 0 : CELL_BORDER);
    }

    /** Returns the offset of the first character in a range that has a flag, or {@code to}. */
    public static int next(char[] chars, int from, int to, int flag) {
        byte[] table = FLAGS;
        int at = from;
        // Four characters share one branch. In a profile of clean, finding inline syntax takes 0.2%, not 0.5%.
        while (at < to - 3
                && ((table[chars[at]] | table[chars[at + 1]] | table[chars[at + 2]] | table[chars[at + 3]]) & flag)
                        == 0) {
            at += 4;
        }
        for (; at < to; at++) {
            if ((table[chars[at]] & flag) != 0) {
                return at;
            }
        }
        return to;
    }
}
