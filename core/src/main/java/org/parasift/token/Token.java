package org.parasift.token;

/**
 * A token as an object. {@link Tokens} holds the same data without allocating an object per token.
 *
 * @param start the offset of its first character in the tokenized text
 * @param end the offset after its last character
 * @param kind the kind of token
 * @param hash the 64-bit hash of the folded text
 * @param text the normalized, folded text: lower case, with accents composed and invisible characters removed
 */
public record Token(int start, int end, TokenKind kind, long hash, String text) {}
