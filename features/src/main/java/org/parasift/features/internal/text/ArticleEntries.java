package org.parasift.features.internal.text;

import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/** The tokens of the open article, each with its entry in a {@link WordEntries} table. Reusable and not thread-safe. */
public final class ArticleEntries {
    private final ArticleText text;
    private final WordEntries table = new WordEntries();
    private int[] entries = {};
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
