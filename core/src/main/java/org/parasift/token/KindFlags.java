package org.parasift.token;

import org.jspecify.annotations.Nullable;

/** Bit flags for character content. The union of a segment's flags decides whether it is a token, and its kind. */
final class KindFlags {
    static final int LETTER = 1;
    static final int DIGIT = 1 << 1;
    static final int IDEOGRAPH = 1 << 2;
    static final int HIRAGANA = 1 << 3;
    static final int KATAKANA = 1 << 4;
    static final int HANGUL = 1 << 5;
    /** An emoji by default. */
    static final int EMOJI = 1 << 6;
    /** An emoji only if {@link #EMOJI_STYLE} follows, such as the heart or a digit. */
    static final int TEXT_EMOJI = 1 << 7;
    /** Variation selector 16. */
    static final int EMOJI_STYLE = 1 << 8;

    /** The number of flag bits; higher bits are ignored. */
    static final int BITS = 9;

    private static final byte[] KINDS = new byte[1 << BITS];

    static {
        for (int content = 0; content < KINDS.length; content++) {
            TokenKind kind = decide(content);
            KINDS[content] = (byte) (kind == null ? -1 : kind.ordinal());
        }
    }

    private KindFlags() {}

    /** Returns the ordinal of a segment's kind, or -1 for whitespace, punctuation and symbols. */
    static byte kind(int content) {
        return KINDS[content & (KINDS.length - 1)];
    }

    /** Returns 1 if a segment is a token, and 0 otherwise. */
    static int isToken(int content) {
        return ~kind(content) >>> 31;
    }

    private static @Nullable TokenKind decide(int content) {
        if ((content & LETTER) != 0) {
            return TokenKind.WORD; // troops, 3rd
        }
        if ((content & HANGUL) != 0) {
            return TokenKind.HANGUL;
        }
        if ((content & KATAKANA) != 0) {
            return TokenKind.KATAKANA;
        }
        if ((content & HIRAGANA) != 0) {
            return TokenKind.HIRAGANA;
        }
        if ((content & IDEOGRAPH) != 0) {
            return TokenKind.IDEOGRAPH;
        }
        if ((content & EMOJI) != 0 || ((content & TEXT_EMOJI) != 0 && (content & EMOJI_STYLE) != 0)) {
            return TokenKind.EMOJI; // a flag, a keycap
        }
        return (content & DIGIT) != 0 ? TokenKind.NUMBER : null;
    }
}
