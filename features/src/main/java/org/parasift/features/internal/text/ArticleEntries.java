package org.parasift.features.internal.text;

import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/** The tokens of the open article, each with its entry in a {@link WordEntries} table. Reusable and not thread-safe. */
public final class ArticleEntries {
    private final ArticleText text;
    private final WordEntries table = new WordEntries();
    private int[] entries = {};
    private int[] words = {};
    private int[] firstTokens = {};
    private int wordCount;
    private boolean isStandard;

    public ArticleEntries(ArticleText text) {
        this.text = text;
    }

    /** Looks up the tokens of the text, given the tokenizer that found them. */
    public void read(Tokens tokens, Tokenizer tokenizer) {
        isStandard = tokenizer.tailorings().isEmpty();
        table.trim();
        entries = Buffers.fit(entries, tokens.size());
        table.findAll(tokens, entries);
        numberWords(tokens.size());
    }

    /** Runs while the entries are still in the processor's cache. */
    private void numberWords(int size) {
        words = Buffers.fit(words, size);
        firstTokens = Buffers.fit(firstTokens, size);
        table.startNumbering();
        for (int token = 0; token < size; token++) {
            firstTokens[table.numbered()] = token; // the next new word overwrites a repeat
            words[token] = table.number(entries[token]);
        }
        wordCount = table.numbered();
    }

    public ArticleText text() {
        return text;
    }

    public WordEntries table() {
        return table;
    }

    /** Returns the entry of each token, in an array that may be longer and must not be modified. */
    public int[] entries() {
        return entries;
    }

    /** Returns a field of a token's entry, or {@link WordEntries#UNKNOWN}. */
    public long get(int token, WordEntries.Field field) {
        return table.get(entries[token], field);
    }

    /** Fills a field of a token's entry, and returns the value. */
    public long set(int token, WordEntries.Field field, long value) {
        table.set(entries[token], field, value);
        return value;
    }

    /** Returns the number of distinct words. They are numbered from 0, in order of first occurrence. */
    public int wordCount() {
        return wordCount;
    }

    /** Returns the number of a token's word. */
    public int word(int token) {
        return words[token];
    }

    /** Returns the first token of a word. */
    public int firstToken(int word) {
        return firstTokens[word];
    }

    /** Returns whether the tokens are those of the {@linkplain Tokenizer#standard standard tokenizer}. */
    public boolean isStandard() {
        return isStandard;
    }

    /** Returns the first token that starts at or after an offset, or the number of tokens. */
    public int tokenFrom(int offset) {
        int low = 0;
        int high = text.tokens().size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (text.tokens().start(middle) < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
