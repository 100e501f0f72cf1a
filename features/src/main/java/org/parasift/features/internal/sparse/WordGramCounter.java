package org.parasift.features.internal.sparse;

import java.util.Arrays;
import org.parasift.features.internal.hash.KeyIndex;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.features.internal.text.Buffers;
import org.parasift.features.internal.text.Vocabulary;
import org.parasift.token.Tokens;

/**
 * Counts and looks up unigrams and bigrams faster than {@code WordGrams.count}, with the same features in
 * the same order. Each distinct word is looked up once per article, and a paragraph's bigrams in one batch. Repeated
 * bigrams are found by following the earlier occurrences of their first word. Reusable and not thread-safe.
 */
public final class WordGramCounter {
    /** Longer paragraphs are not supported, because the search for repeated bigrams is quadratic. */
    private static final int MAX_TOKENS = 512;

    private final boolean words;
    private final boolean pairs;
    private final boolean edges;
    private final KeyIndex index;

    private long[] wordKeys = new long[512];

    private long[] wordsFound = new long[512];
    /** For each word: the last paragraph that contained it, its index in that vector, and its last token. */
    private int[] wordIn = new int[512];

    private int[] wordPlace = new int[512];
    private int[] wordLast = new int[512];

    /** The bigram that starts at each token, where the last has the end marker, followed by the start bigram. */
    private final long[] pairKeys = new long[MAX_TOKENS + 1];

    private final long[] pairsFound = new long[MAX_TOKENS + 1];
    private final int[] pairPlace = new int[MAX_TOKENS];
    /** The previous token with the same word, or -1. */
    private final int[] sameBefore = new int[MAX_TOKENS];

    public WordGramCounter(Orders orders, boolean edges, KeyIndex index) {
        this.words = orders.has(1);
        this.pairs = orders.has(2);
        this.edges = edges;
        this.index = index;
    }

    /** Tests whether this class supports the orders: unigrams, bigrams or both. */
    public static boolean counts(Orders orders) {
        return orders.longest() <= 2;
    }

    /** Looks up the words of an article. */
    public void read(Vocabulary vocabulary) {
        int size = vocabulary.size();
        wordKeys = Buffers.fit(wordKeys, size);
        wordsFound = Buffers.fit(wordsFound, size);
        wordIn = Buffers.fit(wordIn, size);
        wordPlace = Buffers.fit(wordPlace, size);
        wordLast = Buffers.fit(wordLast, size);
        for (int word = 0; word < size; word++) {
            wordKeys[word] = NGrams.wordKey(vocabulary.hash(word));
        }
        index.find(wordKeys, 0, size, wordsFound);
        Arrays.fill(wordIn, 0, size, -1);
    }

    /** Counts a paragraph's features, or returns false if it is too long. Call it at most once per paragraph. */
    public boolean count(ArticleText text, Vocabulary vocabulary, int p, FeatureBuffer into) {
        int first = text.firstToken(p);
        int size = text.endToken(p) - first;
        if (size > MAX_TOKENS) {
            return false;
        }
        boolean ones = words;
        boolean twos = pairs && size > 0;
        if (twos) {
            findPairs(vocabulary, text.tokens(), first, size);
        }
        into.clear(index, 2 * (size + 1));
        for (int i = 0; i < size; i++) {
            int word = vocabulary.at(first + i);
            int before = -1;
            if (wordIn[word] == p) {
                before = wordLast[word];
                if (ones) {
                    into.increment(wordPlace[word]);
                }
            } else {
                wordIn[word] = p;
                if (ones) {
                    wordPlace[word] = into.addFound(wordKeys[word], wordsFound[word], 1);
                }
            }
            wordLast[word] = i;
            sameBefore[i] = before;
            if (twos && i + 1 < size) {
                int same = before < 0 ? -1 : samePair(vocabulary, first, i);
                if (same >= 0) {
                    pairPlace[i] = pairPlace[same];
                    into.increment(pairPlace[i]);
                } else {
                    pairPlace[i] = into.addFound(pairKeys[i], pairsFound[i], 1);
                }
            }
        }
        if (twos && edges) {
            into.addFound(pairKeys[size], pairsFound[size], 1);
            into.addFound(pairKeys[size - 1], pairsFound[size - 1], 1);
        }
        return true;
    }

    /** Counts the unigrams of the whole article that was last {@link #read}. */
    public void countWords(Vocabulary vocabulary, FeatureBuffer into) {
        into.clear(index, vocabulary.size());
        for (int word = 0; word < vocabulary.size(); word++) {
            into.addFound(wordKeys[word], wordsFound[word], vocabulary.count(word));
        }
    }

    private void findPairs(Vocabulary vocabulary, Tokens tokens, int first, int size) {
        int last = size - 1;
        for (int i = 0; i < last; i++) {
            pairKeys[i] = NGrams.pairKey(wordKeys[vocabulary.at(first + i)], tokens.hash(first + i + 1));
        }
        pairKeys[last] = NGrams.endKey(wordKeys[vocabulary.at(first + last)]);
        pairKeys[size] = NGrams.beginningKey(tokens.hash(first));
        index.find(pairKeys, 0, size + 1, pairsFound);
    }

    /** Returns the previous token at which the same bigram starts, or -1. */
    private int samePair(Vocabulary vocabulary, int first, int i) {
        int next = vocabulary.at(first + i + 1);
        int same = sameBefore[i];
        while (same >= 0 && vocabulary.at(first + same + 1) != next) {
            same = sameBefore[same];
        }
        return same;
    }
}
