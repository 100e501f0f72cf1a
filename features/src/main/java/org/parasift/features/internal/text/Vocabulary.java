package org.parasift.features.internal.text;

import java.util.Arrays;
import org.parasift.features.internal.hash.DistinctKeys;
import org.parasift.token.Tokens;

/**
 * Numbers the distinct words of an article from 0, in order of first occurrence. There are fewer than half as many
 * words as tokens, so properties of a word are computed once. Reusable and not thread-safe.
 */
public final class Vocabulary {
    private final DistinctKeys distinct = new DistinctKeys();
    /** The word of each token. */
    private int[] words = new int[512];

    private int[] firstTokens = new int[512];

    private int[] counts = new int[512];
    private short[] lists = new short[512];
    private long[] stems = new long[512];
    private boolean stemmed;

    public void read(Tokens tokens) {
        stemmed = false;
        int size = tokens.size();
        words = Buffers.fit(words, size);
        distinct.clear(size + 1);
        for (int i = 0; i < size; i++) {
            int known = distinct.size();
            if (known == counts.length) {
                grow();
            }
            // Write unconditionally to avoid an unpredictable branch; the next new word overwrites a repeat.
            firstTokens[known] = i;
            counts[known] = 0;
            int word = distinct.number(tokens.hash(i));
            words[i] = word;
            counts[word]++;
        }
        long[] hashes = distinct.keys();
        int count = distinct.size();
        for (int word = 0; word < count; word++) {
            lists[word] = (short) WordLists.of(hashes[word]);
        }
    }

    public int size() {
        return distinct.size();
    }

    /** Returns the token hash of a word. */
    public long hash(int word) {
        return distinct.keys()[word];
    }

    /** Returns the word of a token. */
    public int at(int token) {
        return words[token];
    }

    /** Returns the number of occurrences of a word. */
    public int count(int word) {
        return counts[word];
    }

    public int firstToken(int word) {
        return firstTokens[word];
    }

    /** Returns the bits of the {@link WordLists} that contain a word. */
    public int lists(int word) {
        return lists[word];
    }

    /**
     * Returns the {@link Stemmer#keyOfWord stem} of each word's first token, or 0 for a stop word. The stems are computed
     * on first use, and the array must not be modified.
     *
     * @param text the text whose tokens were read
     */
    public long[] stems(ArticleText text) {
        if (!stemmed) {
            stems = Buffers.fit(stems, size());
            for (int word = 0; word < size(); word++) {
                boolean stop = (lists[word] & WordLists.STOP) != 0;
                stems[word] = stop ? 0 : Stemmer.keyOfWord(text.chars(), text.tokens(), firstTokens[word]);
            }
            stemmed = true;
        }
        return stems;
    }

    private void grow() {
        int capacity = 2 * counts.length;
        firstTokens = Arrays.copyOf(firstTokens, capacity);
        counts = Arrays.copyOf(counts, capacity);
        lists = Arrays.copyOf(lists, capacity);
    }
}
