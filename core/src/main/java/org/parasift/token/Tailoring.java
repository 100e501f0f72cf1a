package org.parasift.token;

/**
 * An optional change to the word boundary rules of UAX #29. Token offsets always refer to the original text; the hash
 * and text of a token use its normalized, case-folded characters.
 */
public enum Tailoring {
    /**
     * Keeps hyphenated words whole: {@code US-led}, {@code B-52}, {@code 12-year-old}. The hyphen (U+002D, U+2010 or
     * U+2011) must be between letters or digits, with a letter on at least one side, so {@code 3-2} remains two
     * numbers. The three hyphens are not folded to one character.
     */
    HYPHEN,
    /**
     * Treats an acute accent or backtick between letters as an apostrophe, so {@code Iraq´s} has the same hash as
     * {@code iraq's}.
     */
    ACCENT_APOSTROPHE,
    /**
     * Makes each URL, email address, mention and hashtag one token of kind {@link TokenKind#ADDRESS} or {@link
     * TokenKind#HANDLE}: {@code https://x.org/a?b=c}, {@code bbc.co.uk/news}, {@code a.b@c.org}, {@code #Iran}. These
     * are found first, and the text on each side is tokenized separately. An address excludes trailing punctuation, and
     * a handle includes its {@code @} or {@code #}. A host without a path, such as {@code bbc.com}, remains a word.
     */
    ADDRESS,
    /**
     * Keeps the final period of an abbreviation made of single letters, such as {@code U.S.} or {@code a.m.}, even at
     * the end of a sentence. The period is part of the token and its hash.
     */
    ABBREVIATION
}
