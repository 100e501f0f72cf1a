package org.parasift.features.text;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.parasift.features.hash.DistinctKeys;
import org.parasift.token.TokenKind;
import org.parasift.token.Tokens;

/**
 * The content words of an article by their {@link Stemmer stems}: which paragraphs have which, and where else each occurs.
 *
 * <p>Every different word gets a number, counted from 0. A list holds the different words of the first paragraph, then
 * those of the second, and so on; a <em>place</em> is a place in that list. Reusable and not thread-safe.
 */
public final class ContentWords {
    /** Prose has at least so many words, and ends as a sentence does. */
    private static final int PROSE_WORDS = 8;

    /** In place of a content word: the word is none. */
    private static final int NONE = -1;

    /** In place of a content word: the form of the token decides, see {@link Stemmer#dependsOnForm}. */
    private static final int BY_FORM = -2;

    /** In place of a later paragraph: there is none; its negative for no earlier one. Out of reach of any difference. */
    public static final int FAR = 1 << 30;

    /** How many tokens are looked at at a time. */
    private static final int BATCH = 512;

    private final int[] candidates = new int[BATCH];
    private final DistinctKeys stems = new DistinctKeys();
    /** The content word that each word of the vocabulary is. */
    private int[] contentWord = new int[512];

    private long[] scratch = new long[512];
    private float[] idf = new float[512];
    private int[] rows = new int[512];
    /** The number of prose paragraphs that each word occurs in. */
    private int[] prose = new int[512];

    private int[] firstParagraph = new int[512];
    private int[] firstProse = new int[512];
    private int[] lastProse = new int[512];
    /** The last place of each word. */
    private int[] latest = new int[512];

    /** The word at each place. */
    private int[] words = new int[1024];

    private boolean[] name = new boolean[1024];
    private int[] paragraphOf = new int[1024];
    /** The paragraphs before and after each place that have the same word. */
    private int[] before = new int[1024];

    private int[] after = new int[1024];
    private int[] first = new int[65];
    private boolean[] isProse = new boolean[64];
    private int entries;

    /** Finds the content words of an article; without a table of words each has an idf of 1 and no vector. */
    public void read(ArticleText text, ParagraphLayout layout, Vocabulary vocabulary, @Nullable WordTable table) {
        reserve(vocabulary.size(), text.paragraphs());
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

    /** The number of different content words. */
    public int size() {
        return stems.size();
    }

    /** The place of a paragraph's first word. */
    public int first(int paragraph) {
        return first[paragraph];
    }

    /** The place after its last word. */
    public int end(int paragraph) {
        return first[paragraph + 1];
    }

    public int word(int place) {
        return words[place];
    }

    /** Whether the word at a place stands there as a name: with a capital that does not begin a sentence. */
    public boolean name(int place) {
        return name[place];
    }

    public float idf(int word) {
        return idf[word];
    }

    /** The idf of a word of the vocabulary; 0 if it is no content word, or if its form decides, as of possessives. */
    float idfOf(int vocabularyWord) {
        int word = contentWord[vocabularyWord];
        return word < 0 ? 0 : idf[word];
    }

    /** The row of a word in the {@link WordTable}, or -1. */
    public int row(int word) {
        return rows[word];
    }

    /** The paragraph before that has the word at a place too, or else {@code -FAR}. */
    public int paragraphBefore(int place) {
        return before[place];
    }

    /** The paragraph after that has the word at a place too, or else {@link #FAR}. */
    public int paragraphAfter(int place) {
        return after[place];
    }

    /** The first paragraph that a word occurs in. */
    public int firstParagraph(int word) {
        return firstParagraph[word];
    }

    /** The last paragraph that a word occurs in. */
    public int lastParagraph(int word) {
        return paragraphOf[latest[word]];
    }

    /** The first prose paragraph that a word occurs in, or else {@link #FAR}. */
    public int firstProse(int word) {
        return firstProse[word];
    }

    /** The last prose paragraph that a word occurs in, or -1. */
    public int lastProse(int word) {
        return lastProse[word];
    }

    /** How many prose paragraphs a word occurs in. */
    public int proseParagraphs(int word) {
        return prose[word];
    }

    /** Whether a paragraph is prose: at least a sentence. */
    public boolean isProse(int paragraph) {
        return isProse[paragraph];
    }

    /** Finds out which content word each word of the vocabulary is. */
    private void findStems(ArticleText text, Vocabulary vocabulary) {
        char[] chars = text.chars();
        Tokens tokens = text.tokens();
        int size = vocabulary.size();
        for (int word = 0; word < size; word++) {
            contentWord[word] = NONE;
            if ((vocabulary.lists(word) & WordLists.STOP) == 0) {
                int token = vocabulary.firstToken(word);
                if (Stemmer.dependsOnForm(chars, tokens, token)) {
                    contentWord[word] = BY_FORM;
                } else {
                    long key = Stemmer.keyOfWord(chars, tokens, token);
                    contentWord[word] = key == 0 ? NONE : stems.number(key);
                }
            }
        }
    }

    /** Looks up the content words from a number on: all at once, for each look-up waits for memory. */
    private void lookUp(int from, @Nullable WordTable table) {
        int size = stems.size();
        reserveContentWords(size);
        Arrays.fill(latest, from, size, -1);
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
            // First those that may be content words, without a branch: every other one is, and none foretells the next.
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

    /** Whether a mark that may end a sentence, or begin a quotation, stands before a token that is not the first. */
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
        before[entries] = -FAR;
        after[entries] = FAR;
        if (last < 0) {
            firstParagraph[word] = p;
        } else if (paragraphOf[last] == p) {
            name[last] |= isName;
            return;
        } else {
            before[entries] = paragraphOf[last];
            after[last] = p;
        }
        latest[word] = entries;
        paragraphOf[entries] = p;
        if (isProse[p]) {
            prose[word]++;
            lastProse[word] = p;
            if (firstProse[word] == FAR) {
                firstProse[word] = p;
            }
        }
        words[entries] = word;
        name[entries] = isName;
        entries++;
    }

    private void growEntries() {
        int capacity = 2 * words.length;
        words = Arrays.copyOf(words, capacity);
        name = Arrays.copyOf(name, capacity);
        paragraphOf = Arrays.copyOf(paragraphOf, capacity);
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
            firstProse = Arrays.copyOf(firstProse, capacity);
            lastProse = Arrays.copyOf(lastProse, capacity);
            latest = Arrays.copyOf(latest, capacity);
        }
    }

    private void reserve(int vocabulary, int paragraphs) {
        if (contentWord.length < vocabulary) {
            contentWord = new int[Math.max(vocabulary, 2 * contentWord.length)];
        }
        if (isProse.length < paragraphs) {
            int capacity = Math.max(paragraphs, 2 * isProse.length);
            isProse = new boolean[capacity];
            first = new int[capacity + 1];
        }
    }
}
