package org.parasift.features.text;

import java.util.Arrays;
import org.parasift.features.hash.DistinctKeys;
import org.parasift.token.Tokens;

/**
 * The different words of an article, numbered from 0 in the order of their first occurrence. They are fewer than half as
 * many as tokens, so what depends on the word alone is found once for each of them. Reusable and not thread-safe.
 */
public final class Vocabulary {
    private final DistinctKeys distinct = new DistinctKeys();
    /** The word that each token is. */
    private int[] words = new int[512];

    /** The token where each word stands first. */
    private int[] firstTokens = new int[512];

    private int[] counts = new int[512];
    private short[] lists = new short[512];

    /** Numbers the words of an article. */
    public void read(Tokens tokens) {
        int size = tokens.size();
        if (words.length < size) {
            words = new int[Math.max(size, 2 * words.length)];
        }
        distinct.clear(size + 1);
        for (int i = 0; i < size; i++) {
            int known = distinct.size();
            if (known == counts.length) {
                grow();
            }
            // For a word that is not new this is overwritten by the next that is: no branch to be mispredicted.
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

    /** The number of different words. */
    public int size() {
        return distinct.size();
    }

    /** The hash of a word, which all its tokens have. */
    public long hash(int word) {
        return distinct.keys()[word];
    }

    /** The word that a token is. */
    public int at(int token) {
        return words[token];
    }

    /** How often a word occurs. */
    public int count(int word) {
        return counts[word];
    }

    /** The token where a word stands first. */
    public int firstToken(int word) {
        return firstTokens[word];
    }

    /** The bits of the {@link WordLists} that a word is on. */
    public int lists(int word) {
        return lists[word];
    }

    private void grow() {
        int capacity = 2 * counts.length;
        firstTokens = Arrays.copyOf(firstTokens, capacity);
        counts = Arrays.copyOf(counts, capacity);
        lists = Arrays.copyOf(lists, capacity);
    }
}
