package org.parasift.classify.internal.parts.template;

import java.util.HashSet;
import java.util.Set;
import org.parasift.token.TokenKind;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/** Reduces a line to the words that show what it is about. */
final class WordStems {
    /** Words are compared by this many characters, which ignores both short function words and endings. */
    private static final int STEM_CHARS = 5;

    private static final int HANGUL_STEM_CHARS = 2;

    private WordStems() {}

    /** Hashes the starts of the longer words, and pairs of adjacent ideographs. */
    static Set<Long> of(String text, Tokens tokens) {
        Set<Long> stems = new HashSet<>();
        char[] stem = new char[STEM_CHARS];
        for (int i = 0; i < tokens.size(); i++) {
            TokenKind kind = tokens.kind(i);
            int start = tokens.start(i);
            int length = kind == TokenKind.HANGUL ? HANGUL_STEM_CHARS : STEM_CHARS;
            if (kind == TokenKind.IDEOGRAPH && i > 0 && tokens.kind(i - 1) == kind && tokens.end(i - 1) == start) {
                stems.add(TemplateKeys.mix(tokens.hash(i - 1), tokens.hash(i)));
            } else if (kind != TokenKind.NUMBER && tokens.end(i) - start >= length) {
                text.getChars(start, start + length, stem, 0);
                stems.add(Tokenizer.hash(stem, 0, length));
            }
        }
        return stems;
    }
}
