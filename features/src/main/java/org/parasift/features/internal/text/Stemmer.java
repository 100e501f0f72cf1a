package org.parasift.features.internal.text;

import org.parasift.token.TokenKind;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/**
 * Finds content words and their stems. A content word has more than two letters and is not a stop word. Stemming
 * removes {@code 's} and a plural {@code s}. Words with the same stem have the same key.
 */
public final class Stemmer {
    private Stemmer() {}

    /** Returns the key of token {@code i}, or 0 if it is not a content word. */
    public static long key(char[] text, Tokens tokens, int i) {
        return (WordLists.of(tokens.hash(i)) & WordLists.STOP) != 0 ? 0 : keyUnlessStopWord(text, tokens, i);
    }

    /** Works like {@link #key} for a token that is known not to be a stop word. */
    static long keyUnlessStopWord(char[] text, Tokens tokens, int i) {
        return tokens.kind(i) == TokenKind.WORD ? keyOfWord(text, tokens, i) : 0;
    }

    /**
     * Tests whether tokens with this token's hash may have different keys. Folding merges the kinds of apostrophe, and
     * the JDK may lack some of the tokenizer's case mappings.
     */
    public static boolean dependsOnForm(char[] text, Tokens tokens, int i) {
        int end = tokens.end(i);
        return text[tokens.start(i)] >= 0x80
                || (end - tokens.start(i) > 1 && !isPlain(text[end - 2]) && (text[end - 1] | 0x20) == 's');
    }

    private static boolean isPlain(char c) {
        return c < 0x80 && Chars.isLetter(c);
    }

    /** Returns the key of a token that is known to be a word and not a stop word. */
    public static long keyOfWord(char[] text, Tokens tokens, int i) {
        int start = tokens.start(i);
        int end = tokens.end(i);
        if (end - start < 3 || !Chars.isLetter(text[start])) {
            return 0;
        }
        long hash = tokens.hash(i);
        char last = text[end - 1];
        if (last != 's' && last != 'S') {
            return hash;
        }
        if (end - start > 3 && isApostrophe(text[end - 2])) {
            end -= 2;
        }
        if (end - start > 4 && (text[end - 1] | 0x20) == 's' && "sSuU".indexOf(text[end - 2]) < 0) {
            end--;
        }
        return end == tokens.end(i) ? hash : Tokenizer.hash(text, start, end);
    }

    private static boolean isApostrophe(char c) {
        return c == '\'' || c == '’' || c == '´' || c == '`';
    }
}
