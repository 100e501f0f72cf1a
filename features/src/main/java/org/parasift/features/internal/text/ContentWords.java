package org.parasift.features.internal.text;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.hash.DistinctKeys;
import org.parasift.token.TokenKind;
import org.parasift.token.Tokens;

/**
 * Indexes an article's content words by {@link Stemmer stem} and records the paragraphs that contain each one. Reusable
 * and not thread-safe.
 *
 * <p>Distinct words are numbered from 0. One list holds the distinct words of each paragraph in turn, and a
 * <em>place</em> is an index into that list.
 */
public final class ContentWords {
    /** The minimum number of words in a prose paragraph, which must also end like a sentence. */
    private static final int PROSE_WORDS = 8;

    /** Marks a word that is not a content word. */
    private static final int NONE = -1;

    /** Marks a word whose stem depends on the token; see {@link Stemmer#dependsOnForm}. */
    private static final int BY_FORM = -2;

    /** Means no later paragraph, or no earlier one if negated. It exceeds any real distance. */
    public static final int FAR = 1 << 30;

    private static final int BATCH = 512;

    private final int[] candidates = new int[BATCH];
    private final DistinctKeys stems = new DistinctKeys();
    /** Maps each vocabulary word to its content word. */
    private int[] contentWord = new int[512];

    private long[] scratch = new long[512];
    private float[] idf = new float[512];
    private int[] rows = new int[512];
    /** The number of prose paragraphs that contain each word. */
    private int[] prose = new int[512];

    private int[] firstParagraph = new int[512];
    private int[] lastParagraph = new int[512];
    private int[] firstProse = new int[512];
    private int[] lastProse = new int[512];
    /** The last place of each word. */
    private int[] latest = new int[512];

    /** The word at each place. */
    private int[] words = new int[1024];

    private boolean[] name = new boolean[1024];
    /** The previous and next paragraphs that contain the word at each place. */
    private int[] before = new int[1024];

    private int[] after = new int[1024];
    private int[] first = new int[65];
    private boolean[] isProse = new boolean[64];
    private int entries;

    /** Finds the content words of an article. Without a table, every word has idf 1 and no vector. */
    public void read(ArticleText text, ParagraphLayout layout, Vocabulary vocabulary, @Nullable WordTable table) {
        contentWord = Buffers.fit(contentWord, vocabulary.size());
        isProse = Buffers.fit(isProse, text.paragraphs());
        first = Buffers.fit(first, text.paragraphs() + 1);
        stems.clear(vocabulary.size() + 1);
        findStems(text, vocabulary);
        lookUp(0, table);
        entries = 0;
        for (int p = 0; p < text.paragraphs(); p++) {
            first[p] = entries;
            isProse[p] = layout.endsSentence(p) && layout.words(p) >= PROSE_WORDS;
            readParagraph(text, vocabulary, p, table);
        }
        first[text.paragraphs()] = entries;
    }

    /** Returns the number of distinct content words. */
    public int size() {
        return stems.size();
    }

    /** Returns the place of a paragraph's first word. */
    public int first(int paragraph) {
        return first[paragraph];
    }

    /** Returns the place after a paragraph's last word. */
    public int end(int paragraph) {
        return first[paragraph + 1];
    }

    public int word(int place) {
        return words[place];
    }

    /** Tests whether the word at a place is used as a name: capitalized, and not at the start of a sentence. */
    public boolean name(int place) {
        return name[place];
    }

    public float idf(int word) {
        return idf[word];
    }

    /** Returns the idf of a vocabulary word, or 0 for a non-content word or one whose stem depends on its form. */
    float idfOf(int vocabularyWord) {
        int word = contentWord[vocabularyWord];
        return word < 0 ? 0 : idf[word];
    }

    /** Returns the row of a word in the {@link WordTable}, or -1. */
    public int row(int word) {
        return rows[word];
    }

    /** Returns the previous paragraph that contains the word at a place, or {@code -FAR}. */
    public int paragraphBefore(int place) {
        return before[place];
    }

    /** Returns the next paragraph that contains the word at a place, or {@link #FAR}. */
    public int paragraphAfter(int place) {
        return after[place];
    }

    public int firstParagraph(int word) {
        return firstParagraph[word];
    }

    public int lastParagraph(int word) {
        return lastParagraph[word];
    }

    /** Returns the first prose paragraph that contains a word, or {@link #FAR}. */
    public int firstProse(int word) {
        return firstProse[word];
    }

    /** Returns the last prose paragraph that contains a word, or -1. */
    public int lastProse(int word) {
        return lastProse[word];
    }

    /** Counts the prose paragraphs that contain a word. */
    public int proseParagraphs(int word) {
        return prose[word];
    }

    /** Tests whether a paragraph has at least {@value #PROSE_WORDS} words and ends like a sentence. */
    public boolean isProse(int paragraph) {
        return isProse[paragraph];
    }

    private void findStems(ArticleText text, Vocabulary vocabulary) {
        char[] chars = text.chars();
        Tokens tokens = text.tokens();
        long[] keys = vocabulary.stems(text);
        for (int word = 0; word < vocabulary.size(); word++) {
            if ((vocabulary.lists(word) & WordLists.STOP) != 0) {
                contentWord[word] = NONE;
            } else if (Stemmer.dependsOnForm(chars, tokens, vocabulary.firstToken(word))) {
                contentWord[word] = BY_FORM;
            } else {
                contentWord[word] = keys[word] == 0 ? NONE : stems.number(keys[word]);
            }
        }
    }

    /** Looks up the content words numbered {@code from} and above in one batch, so that the cache misses overlap. */
    private void lookUp(int from, @Nullable WordTable table) {
        int size = stems.size();
        reserveContentWords(size);
        Arrays.fill(latest, from, size, -1);
        Arrays.fill(firstParagraph, from, size, FAR);
        Arrays.fill(lastParagraph, from, size, -FAR);
        Arrays.fill(prose, from, size, 0);
        Arrays.fill(firstProse, from, size, FAR);
        Arrays.fill(lastProse, from, size, -1);
        if (table == null) {
            Arrays.fill(rows, from, size, -1);
            Arrays.fill(idf, from, size, 1);
        } else {
            table.find(stems.keys(), from, size, scratch, rows);
            for (int word = from; word < size; word++) {
                idf[word] = table.idf(rows[word]);
            }
        }
    }

    private void readParagraph(ArticleText text, Vocabulary vocabulary, int p, @Nullable WordTable table) {
        char[] chars = text.chars();
        Tokens tokens = text.tokens();
        int first = text.firstToken(p);
        int last = text.endToken(p);
        for (int from = first; from < last; from += BATCH) {
            // Collect candidates without a branch: about half the tokens qualify, in no predictable order.
            int to = Math.min(last, from + BATCH);
            int count = 0;
            for (int i = from; i < to; i++) {
                candidates[count] = i;
                int notNone = contentWord[vocabulary.at(i)] - NONE;
                count += (notNone | -notNone) >>> 31;
            }
            for (int k = 0; k < count; k++) {
                int i = candidates[k];
                int word = contentWord[vocabulary.at(i)];
                char initial = chars[tokens.start(i)];
                if (word == BY_FORM || initial >= 0x80) {
                    word = byForm(chars, tokens, i, table);
                }
                if (word >= 0 && tokens.kind(i) == TokenKind.WORD) {
                    enter(word, Chars.isUpper(initial) && i > first && !beginsSentence(chars, tokens, i), p);
                }
            }
        }
    }

    /** Tests whether a token, which must not be the first, follows a sentence end, colon or opening quote. */
    static boolean beginsSentence(char[] chars, Tokens tokens, int token) {
        boolean begins = false;
        for (int c = tokens.end(token - 1); c < tokens.start(token); c++) {
            begins |= opensSentence(chars[c]);
        }
        return begins;
    }

    private int byForm(char[] chars, Tokens tokens, int token, @Nullable WordTable table) {
        long key = Stemmer.keyUnlessStopWord(chars, tokens, token);
        if (key == 0) {
            return NONE;
        }
        int known = stems.size();
        int word = stems.number(key);
        if (word == known) {
            lookUp(word, table);
        }
        return word;
    }

    private static boolean opensSentence(char c) {
        return c == '.' || c == '!' || c == '?' || c == ':' || c == '"' || c == '“' || c == '‘';
    }

    private void enter(int word, boolean isName, int p) {
        if (entries == words.length) {
            growEntries();
        }
        int last = latest[word];
        if (lastParagraph[word] == p) {
            name[last] |= isName;
            return;
        }
        // A new word has no last place. It writes to its own instead, which avoids an unpredictable branch.
        after[last + ((entries + 1) & (last >> 31))] = p;
        after[entries] = FAR;
        before[entries] = lastParagraph[word];
        firstParagraph[word] = Math.min(firstParagraph[word], p);
        lastParagraph[word] = p;
        latest[word] = entries;
        if (isProse[p]) {
            prose[word]++;
            firstProse[word] = Math.min(firstProse[word], p);
            lastProse[word] = p;
        }
        words[entries] = word;
        name[entries] = isName;
        entries++;
    }

    private void growEntries() {
        int capacity = 2 * words.length;
        words = Arrays.copyOf(words, capacity);
        name = Arrays.copyOf(name, capacity);
        before = Arrays.copyOf(before, capacity);
        after = Arrays.copyOf(after, capacity);
    }

    private void reserveContentWords(int size) {
        if (idf.length < size) {
            int capacity = Math.max(size, 2 * idf.length);
            scratch = Arrays.copyOf(scratch, capacity);
            idf = Arrays.copyOf(idf, capacity);
            rows = Arrays.copyOf(rows, capacity);
            prose = Arrays.copyOf(prose, capacity);
            firstParagraph = Arrays.copyOf(firstParagraph, capacity);
            lastParagraph = Arrays.copyOf(lastParagraph, capacity);
            firstProse = Arrays.copyOf(firstProse, capacity);
            lastProse = Arrays.copyOf(lastProse, capacity);
            latest = Arrays.copyOf(latest, capacity);
        }
    }
}
