package org.parasift.features;

import org.parasift.features.text.Stemmer;
import org.parasift.token.Tokens;

/** Computes the keys of content words in a {@link Lexicon}. Stemming removes {@code 's} and a plural {@code s}. */
public final class Stems {
    private Stems() {}

    /**
     * Computes the key of a token's stem.
     *
     * @param text the tokenized characters
     * @param tokens the tokens
     * @param i the token's index
     * @return the key, or 0 for a short word, a number or a stop word
     */
    public static long key(char[] text, Tokens tokens, int i) {
        return Stemmer.key(text, tokens, i);
    }
}
