package org.parasift.classify.internal.parts.language;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.learned.Lexicon;
import org.parasift.features.internal.text.Stemmer;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/**
 * Detects text that an English news model cannot classify: most letters are not Latin, or <i>the</i> is rare and many
 * lower-case words are missing from the model's lexicon. Immutable and thread-safe.
 */
public final class LanguageCheck {
    private static final int SAMPLES = 8;
    private static final int SAMPLE = 128;

    /** Shorter texts may be menus, names or titles. */
    private static final int ENOUGH_LETTERS = 100;

    /** An English word starts with <i>the</i> about once in 60 letters. */
    private static final int LETTERS_PER_THE = 200;

    /** Fewer words can be technical terms or names in lower case. */
    private static final int ENOUGH_WORDS = 12;

    private static final double UNKNOWN_SHARE = 0.4;

    private final Tokenizer tokenizer;
    private final Optional<Lexicon> lexicon;
    /** The sorted keys of the lexicon, built for the first text that may be in another language. */
    private volatile long @Nullable [] words;

    public LanguageCheck(Tokenizer tokenizer, Optional<Lexicon> lexicon) {
        this.tokenizer = tokenizer;
        this.lexicon = lexicon;
    }

    /** Returns whether a text is in an unsupported language; false if it is too short to tell. */
    public boolean isUnknown(char[] text, int from, int to, Tokens scratch) {
        if (isEnglish(text, from, to)) {
            return false;
        }
        int latin = 0;
        int other = 0;
        for (int i = from; i < to; i++) {
            char c = text[i];
            if ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') {
                latin++;
            } else if (c >= 0xC0 && Character.isLetter(c)) {
                boolean isLatin = c < 0x250 || (c >= 0x1E00 && c < 0x1F00);
                latin += isLatin ? 1 : 0;
                other += isLatin ? 0 : isDense(c) ? 3 : 1;
            }
        }
        return other > latin
                || (latin >= ENOUGH_LETTERS
                        && the(text, from, to) * LETTERS_PER_THE < latin
                        && hasUnknownWords(text, from, to, ENOUGH_WORDS, scratch));
    }

    /** Applies only the lexicon, to a text of any length. This is weaker evidence than {@link #isUnknown}. */
    public boolean hasFewKnownWords(char[] text, int from, int to, Tokens scratch) {
        return hasUnknownWords(text, from, to, 2, scratch);
    }

    /** Returns whether <i>the</i> is frequent in samples from across the text, which makes other checks unnecessary. */
    private static boolean isEnglish(char[] text, int from, int to) {
        int step = Math.max(SAMPLE, (to - from) / SAMPLES);
        int read = 0;
        int the = 0;
        for (int start = from; start < to; start += step) {
            int end = Math.min(start + SAMPLE, to);
            read += end - start;
            the += the(text, start, end);
        }
        return the * LETTERS_PER_THE > read + 2 * SAMPLE;
    }

    /** Counts the words that start with <i>the</i>. Inside a word, as in <i>Drenthe</i> or <i>weather</i>, it is no evidence. */
    private static int the(char[] text, int from, int to) {
        int count = 0;
        for (int i = from + 2; i < to; i++) {
            if ((text[i] | 0x20) == 'e' && (text[i - 1] | 0x20) == 'h' && (text[i - 2] | 0x20) == 't') {
                count += i == 2 || !Character.isLetter(text[i - 3]) ? 1 : 0;
            }
        }
        return count;
    }

    /** Tests for letters that represent a syllable or a word: Hangul, kana and ideographs. */
    private static boolean isDense(char c) {
        return c >= 0x2E80 && c < 0xFB00;
    }

    private boolean hasUnknownWords(char[] text, int from, int to, int minWords, Tokens tokens) {
        if (lexicon.isEmpty()) {
            return false;
        }
        long[] known = words(lexicon.get());
        tokens.clear();
        tokenizer.tokenize(text, from, to, tokens);
        int all = 0;
        int unknown = 0;
        for (int i = 0; i < tokens.size(); i++) {
            long key = Character.isLowerCase(text[tokens.start(i)]) ? Stemmer.key(text, tokens, i) : 0;
            if (key != 0) {
                all++;
                unknown += Arrays.binarySearch(known, key) < 0 ? 1 : 0;
            }
        }
        return all >= minWords && unknown > UNKNOWN_SHARE * all;
    }

    private long[] words(Lexicon learned) {
        long[] sorted = words;
        if (sorted == null) {
            sorted = IntStream.range(0, learned.size())
                    .mapToLong(learned::key)
                    .sorted()
                    .toArray();
            words = sorted;
        }
        return sorted;
    }
}
