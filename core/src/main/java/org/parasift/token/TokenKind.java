package org.parasift.token;

/** The kind of a token. The order is part of the model format, so new constants must be added at the end. */
public enum TokenKind {
    /** Letters of an alphabetic script, with or without digits. */
    WORD,
    /** Digits without letters. */
    NUMBER,
    /** One ideograph. */
    IDEOGRAPH,
    /** One Hiragana character. */
    HIRAGANA,
    /** A run of Katakana. */
    KATAKANA,
    /** A run of Hangul. */
    HANGUL,
    /** A pictograph or flag, including its modifiers and joined characters. */
    EMOJI,
    /** A URL or email address; requires {@link Tailoring#ADDRESS}. */
    ADDRESS,
    /** A mention or hashtag; requires {@link Tailoring#ADDRESS}. */
    HANDLE
}
