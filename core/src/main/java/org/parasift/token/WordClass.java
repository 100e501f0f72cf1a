package org.parasift.token;

/**
 * The character classes of {@link WordBreakRules}: the Word_Break property, with pictographs separated from Other and
 * ALetter, and two classes for tailorings. The order matches the data file.
 */
enum WordClass {
    /** The start or end of the text. */
    EDGE,
    OTHER,
    CR,
    LF,
    NEWLINE,
    EXTEND,
    FORMAT,
    ZWJ,
    REGIONAL_INDICATOR,
    KATAKANA,
    HEBREW_LETTER,
    ALETTER,
    SINGLE_QUOTE,
    DOUBLE_QUOTE,
    MID_NUM_LET,
    MID_LETTER,
    MID_NUM,
    NUMERIC,
    EXTEND_NUM_LET,
    W_SEG_SPACE,
    /** Extended_Pictographic, otherwise Other. */
    PICTOGRAPH,
    /** Extended_Pictographic and ALetter, such as the circled M. */
    LETTER_PICTOGRAPH,
    /** Hyphens, which are Other in the standard rules. */
    HYPHEN,
    /** The acute accent and backtick, which are Other in the standard rules. */
    ACCENT;

    private static final WordClass[] CLASSES = values();

    static WordClass of(int ordinal) {
        return CLASSES[ordinal];
    }

    boolean isNewline() {
        return this == CR || this == LF || this == NEWLINE;
    }

    /** Tests whether WB4 attaches this class to the previous character. */
    boolean isSkipped() {
        return this == EXTEND || this == FORMAT || this == ZWJ;
    }

    /** AHLetter. */
    boolean isLetter() {
        return this == ALETTER || this == HEBREW_LETTER || this == LETTER_PICTOGRAPH;
    }

    boolean isLetterOrNumeric() {
        return isLetter() || this == NUMERIC;
    }

    boolean isPictograph() {
        return this == PICTOGRAPH || this == LETTER_PICTOGRAPH;
    }

    /** MidNumLetQ. */
    boolean isMidNumLetQ() {
        return this == MID_NUM_LET || this == SINGLE_QUOTE;
    }

    /** Tests whether this class can join its two neighbours, which requires lookahead. */
    boolean isMid() {
        return isMidNumLetQ()
                || this == MID_LETTER
                || this == MID_NUM
                || this == DOUBLE_QUOTE
                || this == HYPHEN
                || this == ACCENT;
    }
}
