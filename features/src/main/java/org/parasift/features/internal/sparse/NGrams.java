package org.parasift.features.internal.sparse;

import java.util.List;
import org.parasift.features.internal.hash.FeatureKeys;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.token.Tokens;

/** Counts word and character n-grams and gives them names. Their keys are part of the model format. */
public final class NGrams {
    private static final long WORD = FeatureKeys.WORD;
    private static final long BEGINNING = FeatureKeys.of("^");
    private static final long END = FeatureKeys.of("$");
    private static final long CHARS = FeatureKeys.of("chars:");

    private NGrams() {}

    /** Returns the key of a unigram, which longer n-grams extend. */
    public static long wordKey(long hash) {
        return FeatureKeys.mix(WORD, hash);
    }

    /** Returns the key of a bigram, given the key of its first word. */
    static long pairKey(long wordKey, long next) {
        return FeatureKeys.mix(wordKey, next);
    }

    /** Returns the key of the start marker followed by the first word. */
    static long beginningKey(long first) {
        return FeatureKeys.mix(FeatureKeys.mix(WORD, BEGINNING), first);
    }

    /** Returns the key of the last word followed by the end marker, given the word's key. */
    static long endKey(long wordKey) {
        return FeatureKeys.mix(wordKey, END);
    }

    public static void countWords(Orders orders, ArticleText text, int paragraph, FeatureBuffer into) {
        Tokens tokens = text.tokens();
        int last = text.endToken(paragraph);
        int longest = orders.longest();
        for (int i = text.firstToken(paragraph); i < last; i++) {
            int end = Math.min(last, i + longest);
            long key = WORD;
            for (int j = i; j < end; j++) {
                key = FeatureKeys.mix(key, tokens.hash(j));
                if (orders.has(j - i + 1)) {
                    into.add(key, 1);
                }
            }
        }
    }

    public static void nameWords(Orders orders, ArticleText text, int paragraph, List<String> words, KeyNames into) {
        int first = text.firstToken(paragraph);
        int last = text.endToken(paragraph);
        for (int i = first; i < last; i++) {
            int end = Math.min(last, i + orders.longest());
            long key = WORD;
            for (int j = i; j < end; j++) {
                key = FeatureKeys.mix(key, text.tokens().hash(j));
                if (orders.has(j - i + 1)) {
                    into.put(key, "word:" + String.join(" ", words.subList(i - first, j + 1 - first)));
                }
            }
        }
    }

    public static void countEdges(Orders orders, ArticleText text, int paragraph, FeatureBuffer into) {
        Tokens tokens = text.tokens();
        int first = text.firstToken(paragraph);
        int last = text.endToken(paragraph);
        for (int length = 2; length <= Math.min(orders.longest(), last - first + 1); length++) {
            if (orders.has(length)) {
                into.add(edgeKey(tokens, first, length, true), 1);
                into.add(edgeKey(tokens, last - length + 1, length, false), 1);
            }
        }
    }

    public static void nameEdges(Orders orders, ArticleText text, int paragraph, List<String> words, KeyNames into) {
        Tokens tokens = text.tokens();
        int first = text.firstToken(paragraph);
        int last = text.endToken(paragraph);
        int count = last - first;
        for (int length = 2; length <= Math.min(orders.longest(), count + 1); length++) {
            if (orders.has(length)) {
                String begin = String.join(" ", words.subList(0, length - 1));
                String end = String.join(" ", words.subList(count - length + 1, count));
                into.put(edgeKey(tokens, first, length, true), "word:^ " + begin);
                into.put(edgeKey(tokens, last - length + 1, length, false), "word:" + end + " $");
            }
        }
    }

    /** Returns the key of an n-gram that includes the start or end marker. */
    static long edgeKey(Tokens tokens, int from, int length, boolean beginning) {
        long key = beginning ? FeatureKeys.mix(WORD, BEGINNING) : WORD;
        for (int i = from; i < from + length - 1; i++) {
            key = FeatureKeys.mix(key, tokens.hash(i));
        }
        return beginning ? key : FeatureKeys.mix(key, END);
    }

    public static void countChars(Orders orders, ArticleText text, int paragraph, FeatureBuffer into) {
        countChars(orders, text, text.firstToken(paragraph), text.endToken(paragraph), into);
    }

    /** Counts the character n-grams of the tokens from {@code first} to {@code last}, which is exclusive. */
    public static void countChars(Orders orders, ArticleText text, int first, int last, FeatureBuffer into) {
        Tokens tokens = text.tokens();
        int longest = orders.longest();
        for (int token = first; token < last; token++) {
            int start = tokens.start(token) - 1;
            int end = tokens.end(token) + 1;
            for (int i = start; i < end; i++) {
                int stop = Math.min(end, i + longest);
                long key = CHARS;
                for (int j = i; j < stop; j++) {
                    key = FeatureKeys.mix(key, charAt(text.chars(), start, end, j));
                    if (orders.has(j - i + 1)) {
                        into.add(key, 1);
                    }
                }
            }
        }
    }

    public static void nameChars(Orders orders, ArticleText text, int paragraph, KeyNames into) {
        for (int token = text.firstToken(paragraph); token < text.endToken(paragraph); token++) {
            int start = text.tokens().start(token) - 1;
            int end = text.tokens().end(token) + 1;
            for (int i = start; i < end; i++) {
                int stop = Math.min(end, i + orders.longest());
                long key = CHARS;
                StringBuilder name = new StringBuilder("chars:");
                for (int j = i; j < stop; j++) {
                    char c = charAt(text.chars(), start, end, j);
                    key = FeatureKeys.mix(key, c);
                    name.append(c);
                    if (orders.has(j - i + 1)) {
                        into.put(key, name.toString());
                    }
                }
            }
        }
    }

    /** Returns a word's character in lower case, or {@code <} and {@code >} at the word's boundaries. */
    private static char charAt(char[] chars, int start, int end, int i) {
        return i == start ? '<' : i == end - 1 ? '>' : Character.toLowerCase(chars[i]);
    }
}
