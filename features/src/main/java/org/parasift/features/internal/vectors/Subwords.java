package org.parasift.features.internal.vectors;

import java.util.ArrayList;
import java.util.List;
import org.parasift.features.internal.hash.FeatureKeys;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.text.ArticleEntries;
import org.parasift.features.internal.text.WordEntries;
import org.parasift.token.TokenKind;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/**
 * Splits tokens into the entries of a vocabulary by greedy longest match, ignoring case. Immutable and thread-safe.
 *
 * <p>An entry that starts with {@link #WORD_START} matches at the start of a word, and any other entry elsewhere. Chinese and
 * Japanese have no word starts, and their entries may span adjacent tokens. Stored models depend on this exact behaviour.
 */
public final class Subwords {
    /** Marks the start of a word, as in SentencePiece. */
    public static final char WORD_START = '▁';

    /** The length of the longest entry that is found as part of a word. */
    private static final int MAX_LENGTH = 16;

    private static final int MAX_UNSPACED_LENGTH = 8;

    /** Added to the squared norm, so that a short text has an uncertain prediction. */
    private static final double NORM_SMOOTHING = 3;

    private static final long INSIDE_WORD = 0x5375627764L;

    private final KeyTable table;
    private final boolean splitsWords;

    /**
     * Creates a vocabulary.
     *
     * @param table the {@linkplain #key keys} of the entries
     * @param splitsWords false to skip words that are not entries, except in Chinese and Japanese
     */
    public Subwords(KeyTable table, boolean splitsWords) {
        this.table = table;
        this.splitsWords = splitsWords;
    }

    /**
     * {@return the key of an entry}
     *
     * @param entry a word or part of a word
     */
    public static long key(String entry) {
        return key(entry.toCharArray(), 0, entry.length());
    }

    /**
     * Returns the smoothed length that a text's vector would have if the vectors of its subwords were orthogonal. Unlike the
     * true length, it needs no vectors.
     *
     * @param squares the sum of {@code count * length * length} over the subwords
     */
    public static double norm(double squares) {
        return Math.sqrt(NORM_SMOOTHING + squares);
    }

    /** Returns the key of the entry in a range of characters. */
    static long key(char[] chars, int start, int end) {
        return start < end && chars[start] == WORD_START
                ? Tokenizer.hash(chars, start + 1, end)
                : FeatureKeys.mix(Tokenizer.hash(chars, start, end), INSIDE_WORD);
    }

    /** Tests whether a feature key is that of a single word which is an entry. */
    public boolean hasWord(long featureKey) {
        long hash = FeatureKeys.unmix(FeatureKeys.WORD, featureKey);
        return table.row(hash) >= 0 || table.row(FeatureKeys.mix(hash, INSIDE_WORD)) >= 0;
    }

    /** {@return whether words that are not entries are split} */
    public boolean splitsWords() {
        return splitsWords;
    }

    /**
     * Finds the entries in a range of tokens. Characters that start no entry are skipped.
     *
     * @param chars the normalized text
     * @param tokens its tokens
     * @param from the first token
     * @param to the token after the last
     * @param sink receives the entries in order
     */
    public void split(char[] chars, Tokens tokens, int from, int to, SubwordSink sink) {
        for (int t = from; t < to; t++) {
            int start = tokens.start(t);
            if (isUnspaced(tokens.kind(t))) {
                while (t + 1 < to && tokens.start(t + 1) == tokens.end(t) && isUnspaced(tokens.kind(t + 1))) {
                    t++;
                }
                match(chars, start, tokens.end(t), false, sink);
                continue;
            }
            int row = table.row(tokens.hash(t));
            if (row >= 0) {
                sink.accept(row, start, tokens.end(t));
            } else if (splitsWords && isWord(tokens.kind(t))) {
                match(chars, start, tokens.end(t), true, sink);
            }
        }
    }

    /**
     * Gives the same result as {@link #split(char[], Tokens, int, int, SubwordSink)}, but splits only words that are new to the
     * thread. Internal to Parasift, and may change in any release.
     *
     * @param article the tokens
     * @param field the field that keeps the subwords of a word
     * @param from the first token
     * @param to the token after the last
     * @param into the list to overwrite
     */
    public void split(ArticleEntries article, WordEntries.Field field, int from, int to, SubwordList into) {
        Tokens tokens = article.text().tokens();
        WordEntries words = article.table();
        int[] entries = article.entries();
        // Several passes split by one table, and would otherwise discard each other's cached rows.
        words.use(field, splitsWords ? table : this);
        into.clear();
        for (int t = from, next; t < to; t = next) {
            next = t + 1;
            long known = words.get(entries[t], field);
            if (!isWord(tokens.kind(t))) {
                while (next < to && !isWord(tokens.kind(next))) {
                    next++;
                }
                split(article.text().chars(), tokens, t, next, into);
            } else if (known < 0) {
                into.accept((int) ~known, tokens.start(t), tokens.end(t));
            } else if (known == WordEntries.UNKNOWN) {
                words.set(entries[t], field, splitNewWord(article, t, into));
            } else {
                for (int i = (int) (known >>> Integer.SIZE) - 1; i < (int) known; i++) {
                    into.accept(words.listedRow(i), tokens.start(t), tokens.end(t));
                }
            }
        }
    }

    /**
     * Appends the entries of a word, and returns the value of its field. That is the complement of its only row, or else the
     * start of its listed rows plus 1 in the high half, and their end in the low half.
     */
    private long splitNewWord(ArticleEntries article, int token, SubwordList into) {
        int first = into.size();
        split(article.text().chars(), article.text().tokens(), token, token + 1, into);
        if (into.size() == first + 1) {
            return ~into.rows()[first];
        }
        WordEntries words = article.table();
        long start = words.listedRows();
        for (int i = first; i < into.size(); i++) {
            words.listRow(into.rows()[i]);
        }
        return (start + 1) << Integer.SIZE | words.listedRows();
    }

    private static boolean isWord(TokenKind kind) {
        return kind == TokenKind.WORD || kind == TokenKind.HANGUL;
    }

    /**
     * Lists the words of a text that contain an entry. In Chinese and Japanese, each entry is a word.
     *
     * @param text the text
     * @return the folded words in order, once for each of their entries
     */
    public List<String> words(String text) {
        char[] chars = Tokenizer.fold(text).toCharArray();
        Tokens tokens = new Tokens();
        Tokenizer.standard().tokenize(chars, 0, Tokenizer.normalize(chars, 0, chars.length), tokens);
        List<String> words = new ArrayList<>();
        split(chars, tokens, 0, tokens.size(), (row, start, end) -> words.add(new String(chars, start, end - start)));
        return words;
    }

    /** Returns whether tokens of a kind belong to a script that is written without spaces. */
    static boolean isUnspaced(TokenKind kind) {
        return kind == TokenKind.IDEOGRAPH || kind == TokenKind.HIRAGANA || kind == TokenKind.KATAKANA;
    }

    private void match(char[] chars, int start, int end, boolean word, SubwordSink sink) {
        boolean atWordStart = word;
        for (int at = start; at < end; ) {
            int stop = Math.min(end, at + (word ? MAX_LENGTH : MAX_UNSPACED_LENGTH));
            int row = -1;
            for (; stop > at; stop--) {
                long hash = Tokenizer.hash(chars, at, stop);
                row = table.row(atWordStart ? hash : FeatureKeys.mix(hash, INSIDE_WORD));
                if (row >= 0) {
                    sink.accept(row, word ? start : at, word ? end : stop);
                    break;
                }
            }
            // A new word starts after a character without an entry: l'Ukraine, NATO’nun
            atWordStart = word && row < 0;
            at = row < 0 ? at + 1 : stop;
        }
    }
}
