package org.parasift.features.internal.text;

import org.parasift.features.internal.learned.Lexicon;
import org.parasift.token.Tokens;

/** Computes the keys of content words in a {@link Lexicon}. Stemming removes {@code 's} and a plural {@code s}. */
public final class Stems {
    private Stems() {}

    /**
     * {@return the key of a token's stem, or 0 for a short word, a number or a stop word}
     *
     * @param text the tokenized characters
     * @param tokens the tokens
     * @param i the token's index
     */
    public static long key(char[] text, Tokens tokens, int i) {
        return Stemmer.key(text, tokens, i);
    }
}
