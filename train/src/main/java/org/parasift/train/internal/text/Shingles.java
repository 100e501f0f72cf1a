package org.parasift.train.internal.text;

import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.parasift.features.internal.pool.ScratchPool;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;
import org.parasift.token.internal.TokenizedArticle;

/**
 * Computes the shingles that identify copies of an article: a hash of every run of {@value #WORDS} words inside a
 * paragraph. A paragraph with fewer words is one shingle, so that copies of short texts are found too.
 */
public final class Shingles {
    /** The words per shingle. Unrelated texts rarely share eight consecutive words. */
    static final int WORDS = 8;

    private static final String ENDS = ".?!)]。？！";
    private static final long FACTOR = 0x9E3779B97F4A7C15L;

    /** Reused, because for short texts allocation takes longer than filling it. */
    private static final ScratchPool<TokenizedArticle> ROOM = new ScratchPool<>(TokenizedArticle::new);

    private Shingles() {}

    /** Returns the distinct shingles of an article, in ascending order. */
    static long[] of(Article article) {
        long[] found = all(article);
        HashSort.sort(found);
        int distinct = 0;
        for (int i = 0; i < found.length; i++) {
            if (i == 0 || found[i] != found[i - 1]) {
                found[distinct++] = found[i];
            }
        }
        return distinct == found.length ? found : Arrays.copyOf(found, distinct);
    }

    /** Returns the shingles of an article in text order. */
    static long[] all(Article article) {
        return ROOM.use(tokenized -> all(article, tokenized));
    }

    private static long[] all(Article article, TokenizedArticle tokenized) {
        tokenized.fill(article, Tokenizer.standard());
        Tokens tokens = tokenized.tokens();
        long[] found = new long[tokens.size() + article.paragraphs().size()];
        int size = 0;
        for (int p = 0; p < article.paragraphs().size(); p++) {
            int first = tokenized.first(p);
            int end = tokenized.end(p);
            for (int i = first; i <= end - WORDS; i++) {
                found[size++] = hash(tokens, i, WORDS); // a constant, so that the loop over it is unrolled
            }
            if (first < end && end < first + WORDS) {
                found[size++] = hash(tokens, first, end - first);
            }
        }
        return Arrays.copyOf(found, size);
    }

    /**
     * Returns the shingles of the short lines of a dialogue, such as "Thank you." or "(APPLAUSE)". Unlike menu items, they end
     * like a sentence or with a bracket, unless most lines begin in lower case, as in an unedited transcript.
     */
    static LongStream ofReplies(Article article) {
        return ROOM.use(tokenized -> ofReplies(article, tokenized));
    }

    private static LongStream ofReplies(Article article, TokenizedArticle tokenized) {
        List<String> lines = article.paragraphs().stream().map(article::text).toList();
        long inLowerCase = lines.stream()
                .filter(line -> !line.isEmpty() && Character.isLowerCase(line.codePointAt(0)))
                .count();
        boolean isUnedited = 2 * inLowerCase > lines.size();

        tokenized.fill(article, Tokenizer.standard());
        LongStream.Builder replies = LongStream.builder();
        for (int p = 0; p < lines.size(); p++) {
            String line = lines.get(p);
            int words = tokenized.end(p) - tokenized.first(p);
            if (words > 0 && words < WORDS && (isUnedited || ENDS.indexOf(line.charAt(line.length() - 1)) >= 0)) {
                replies.add(hash(tokenized.tokens(), tokenized.first(p), words));
            }
        }
        return replies.build();
    }

    private static long hash(Tokens tokens, int first, int words) {
        long hash = 0;
        for (int i = 0; i < words; i++) {
            hash = (hash ^ tokens.hash(first + i)) * FACTOR;
            hash ^= hash >>> 29;
        }
        return mix(hash);
    }

    /** Spreads the bits of a hash (the finalizer of MurmurHash3). */
    public static long mix(long hash) {
        long h = hash;
        h = (h ^ (h >>> 33)) * 0xFF51AFD7ED558CCDL;
        h = (h ^ (h >>> 33)) * 0xC4CEB9FE1A85EC53L;
        return h ^ (h >>> 33);
    }
}
