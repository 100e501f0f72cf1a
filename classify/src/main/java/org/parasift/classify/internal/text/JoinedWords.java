package org.parasift.classify.internal.text;

import java.util.regex.Pattern;

/** Separates words that only punctuation joins, so that a phrase can match each of them. */
public final class JoinedWords {
    /**
     * Matches a full stop or colon between letters, which the tokenizer treats as part of one word. Scrapers produce these by joining
     * paragraphs without a space: {@code ended.Featured image}.
     */
    private static final Pattern MISSING_SPACE = Pattern.compile("""
            [.:．：] (?<= [\\p{L}\\p{M}\\p{Cf}] . ) (?= [\\p{L}\\p{Cf}] )
            (?! (?<= \\. ) [a-z]{2,3} (?! \\p{L} ) )                     # but not example.com
            (?! (?<= (?<! \\p{L} ) \\p{L} \\. ) \\p{L} (?! \\p{L} ) )    # and not U.S.A.
            """, Pattern.COMMENTS);

    /**
     * Matches other punctuation that the tokenizer keeps inside a word: the apostrophes in {@code NATO's} and {@code
     * l'Ukraine}, and the underscores in {@code _NATO_}.
     */
    private static final Pattern INSIDE_WORD = Pattern.compile("""
            ['‘’＇ʼ] (?<= [\\p{L}\\p{M}\\p{Cf}] . ) (?= [\\p{L}\\p{Cf}] )
            (?! (?<= [nN] . ) [tT] (?! \\p{L} ) )                        # but "won" is no word of "won't"
            | _
            """, Pattern.COMMENTS);

    private JoinedWords() {}

    /** Returns the text with a space between such words. */
    public static String separate(String text) {
        return INSIDE_WORD
                .matcher(MISSING_SPACE.matcher(text).replaceAll("$0 "))
                .replaceAll(" ");
    }
}
