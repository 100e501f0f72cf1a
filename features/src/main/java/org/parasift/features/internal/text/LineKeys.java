package org.parasift.features.internal.text;

import org.parasift.features.internal.hash.FeatureKeys;
import org.parasift.token.TokenKind;
import org.parasift.token.Tokens;

/**
 * Computes keys that identify equal lines. A line key hashes the words and treats all numbers as equal. A template key
 * also treats all names as equal. Both are part of the model format.
 */
public final class LineKeys {
    private static final long LINE = FeatureKeys.of("line:");
    private static final long TEMPLATE = FeatureKeys.of("template:");
    private static final long NUMBER = FeatureKeys.of("0");
    private static final long NAME = FeatureKeys.of("X");

    /** Longer lines have no template. */
    private static final int TEMPLATE_WORDS = 40;

    private LineKeys() {}

    /** Returns the line key of a paragraph, or 0 if it has no words. */
    public static long line(ArticleText text, int paragraph) {
        return words(text, text.firstToken(paragraph), text.endToken(paragraph));
    }

    /** Returns the line key of a range of tokens, or 0 if it is empty. */
    public static long words(ArticleText text, int first, int end) {
        Tokens tokens = text.tokens();
        long key = LINE;
        for (int i = first; i < end; i++) {
            key = FeatureKeys.mix(key, tokens.kind(i) == TokenKind.NUMBER ? NUMBER : tokens.hash(i));
        }
        return key == LINE ? 0 : key;
    }

    /** Returns the template key of a paragraph, or 0 if it has no words or more than {@value #TEMPLATE_WORDS}. */
    public static long template(ArticleText text, int paragraph) {
        Tokens tokens = text.tokens();
        int first = text.firstToken(paragraph);
        int end = text.endToken(paragraph);
        if (first == end || end - first > TEMPLATE_WORDS) {
            return 0;
        }
        long key = TEMPLATE;
        boolean inName = false;
        for (int i = first; i < end; i++) {
            boolean name = i > first && Chars.isUpper(text.chars()[tokens.start(i)]);
            if (!name) {
                key = FeatureKeys.mix(key, tokens.kind(i) == TokenKind.NUMBER ? NUMBER : tokens.hash(i));
            } else if (!inName) {
                key = FeatureKeys.mix(key, NAME);
            }
            inName = name;
        }
        return key;
    }
}
