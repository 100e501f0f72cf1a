package org.parasift.features;

import java.util.Arrays;
import org.parasift.features.hash.KeyIndex;
import org.parasift.features.text.ArticleText;
import org.parasift.features.text.Vocabulary;
import org.parasift.token.Tokens;

/**
 * A fast way to count words and pairs of words and to look them up: it gives the same features in the same order as
 * {@link FeatureFamily.WordGrams#count}. Every different word is looked up once an article, and the pairs of a paragraph all
 * together. A pair can stand twice in a paragraph only if its first word does, so it is looked for among those that begin
 * with the same word. Reusable and not thread-safe.
 */
final class WordGramCounter {
    /** Longer paragraphs cannot be counted here: the search for equal pairs would take the square of their length. */
    private static final int MOST_TOKENS = 512;

    private final boolean words;
    private final boolean pairs;
    private final boolean edges;
    private final KeyIndex index;

    /** The key of each word of the vocabulary. */
    private long[] wordKeys = new long[512];

    private long[] wordsFound = new long[512];
    /** The paragraph that each word was met in last, its place in the vector there, and the token where it stood last. */
    private int[] wordIn = new int[512];

    private int[] wordPlace = new int[512];
    private int[] wordLast = new int[512];

    /** The pair of each token of a paragraph with the next, of the last token with the end, and of the beginning with the first. */
    private final long[] pairKeys = new long[MOST_TOKENS + 1];

    private final long[] pairsFound = new long[MOST_TOKENS + 1];
    private final int[] pairPlace = new int[MOST_TOKENS];
    /** The last token before each that is the same word, -1 for none. */
    private final int[] sameBefore = new int[MOST_TOKENS];

    /** Counts n-grams of some orders, and looks them up in an index. */
    WordGramCounter(Orders orders, boolean edges, KeyIndex index) {
        this.words = orders.has(1);
        this.pairs = orders.has(2);
        this.edges = edges;
        this.index = index;
    }

    /** Whether n-grams of these orders can be counted here: words, pairs or both. */
    static boolean counts(Orders orders) {
        return orders.longest() <= 2;
    }

    /** Looks up the words of an article. */
    void read(Vocabulary vocabulary) {
        int size = vocabulary.size();
        if (wordKeys.length < size) {
            int capacity = Math.max(size, 2 * wordKeys.length);
            wordKeys = new long[capacity];
            wordsFound = new long[capacity];
            wordIn = new int[capacity];
            wordPlace = new int[capacity];
            wordLast = new int[capacity];
        }
        for (int word = 0; word < size; word++) {
            wordKeys[word] = NGrams.wordKey(vocabulary.hash(word));
        }
        index.find(wordKeys, 0, size, wordsFound);
        Arrays.fill(wordIn, 0, size, -1);
    }

    /** Counts the features of a paragraph; each paragraph once. Returns false, and nothing is done, if it is too long. */
    boolean count(ArticleText text, Vocabulary vocabulary, int p, FeatureVector into) {
        int first = text.firstToken(p);
        int size = text.endToken(p) - first;
        if (size > MOST_TOKENS) {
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

    /** Counts the single words of the whole article, which has been {@link #read}. */
    void countWords(Vocabulary vocabulary, FeatureVector into) {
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

    /** The token before where the same pair begins, -1 for none. */
    private int samePair(Vocabulary vocabulary, int first, int i) {
        int next = vocabulary.at(first + i + 1);
        int same = sameBefore[i];
        while (same >= 0 && vocabulary.at(first + same + 1) != next) {
            same = sameBefore[same];
        }
        return same;
    }
}
