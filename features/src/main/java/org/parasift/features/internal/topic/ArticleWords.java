package org.parasift.features.internal.topic;

import java.util.function.IntPredicate;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.sparse.NGrams;
import org.parasift.features.internal.text.ArticleEntries;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.features.internal.text.Buffers;
import org.parasift.features.internal.text.Stemmer;
import org.parasift.features.internal.text.WordEntries;
import org.parasift.features.internal.text.WordEntries.Field;
import org.parasift.features.internal.text.WordLists;
import org.parasift.token.TokenKind;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/**
 * Extracts one sparse vector of word stems for a whole article and its title. Reusable and owned by one thread.
 *
 * <p>The title and the lead count most. Lines that are not prose, such as menus and teasers, count little and do not push
 * the lead down, so a whole page gives nearly the same vector as its story. Stored topic models depend on these constants.
 */
public final class ArticleWords {
    static final float TITLE_WEIGHT = 2;
    static final float PROSE_WEIGHT = 1;

    /** The weight of a line of at least {@link #LINE_TOKENS} tokens that is not prose, such as a headline. */
    private static final float LINE_WEIGHT = 0.3f;

    /** The weight of a shorter line, such as a menu item. */
    private static final float FRAGMENT_WEIGHT = 0.05f;

    private static final int LINE_TOKENS = 5;

    /** A line of this many tokens is prose even without final punctuation. */
    private static final int PROSE_TOKENS = 25;

    /** A token has half the weight after this many tokens of prose. */
    private static final float HALF_WEIGHT_TOKENS = 100;

    /** Reading stops after this many tokens of prose. */
    private static final int MAX_TOKENS = 1200;

    /** Added to the squared norm, so that a text with few known words has a short vector and an uncertain prediction. */
    private static final double NORM_SMOOTHING = 20;

    /** In the entry of a word that is not counted. */
    private static final long NO_KEY = 1;

    private final FeatureBuffer counts = new FeatureBuffer();
    private final FeatureBuffer vector = new FeatureBuffer();
    private final ArticleText titleText = new ArticleText();

    // By the number of the word.
    private float[] wordWeights = {};

    // By the index of the count: the entry that holds its key, or 0 if there is none, and the key's row in the idf.
    private int[] keyEntries = {};
    private int[] rows = {};

    /** Creates an extractor. */
    public ArticleWords() {}

    /**
     * Counts the word stems of an article, weighted by position. Stop words and numbers are skipped.
     *
     * @param page the open article
     * @param title the article's title, or an empty string
     * @return the weighted counts, valid until the next call
     */
    public FeatureBuffer count(AnalyzedPage page, String title) {
        return count(page, title, paragraph -> true);
    }

    private FeatureBuffer count(AnalyzedPage page, String title, IntPredicate story) {
        counts.clear();
        ArticleEntries article = page.entries();
        WordEntries table = article.table();
        titleText.read(title, Tokenizer.standard());
        Tokens titleTokens = titleText.tokens();
        weighWords(article, story);
        keyEntries = Buffers.fit(keyEntries, article.wordCount() + titleTokens.size());
        for (int word = 0; word < article.wordCount(); word++) {
            if (wordWeights[word] > 0) {
                int token = article.firstToken(word);
                add(article.text(), token, table, article.entries()[token], wordWeights[word]);
            }
        }
        for (int token = 0; token < titleTokens.size(); token++) {
            add(titleText, token, table, table.find(titleTokens.hash(token)), TITLE_WEIGHT);
        }
        return counts;
    }

    /**
     * Computes the tf-idf vector of an article: the square root of each count times its idf, scaled to a length below 1.
     *
     * @param page the open article
     * @param title the article's title, or an empty string
     * @param idf the inverse document frequencies; other words are ignored
     * @return the vector, valid until the next call
     */
    public FeatureBuffer weigh(AnalyzedPage page, String title, IdfTable idf) {
        return weigh(page, title, paragraph -> true, idf);
    }

    /**
     * Computes the tf-idf vector of some paragraphs of an article.
     *
     * @param page the open article
     * @param title the article's title, or an empty string
     * @param story selects the paragraphs to read, by index
     * @param idf the inverse document frequencies; other words are ignored
     * @return the vector, valid until the next call
     */
    public FeatureBuffer weigh(AnalyzedPage page, String title, IntPredicate story, IdfTable idf) {
        count(page, title, story);
        findRows(page.entries().table(), idf);
        double squares = NORM_SMOOTHING;
        for (int i = 0; i < counts.size(); i++) {
            double weight = idf.weight(rows[i]);
            squares += counts.value(i) * weight * weight;
        }
        vector.clear(idf.table().index(), counts.size());
        for (int i = 0; i < counts.size(); i++) {
            if (rows[i] >= 0) {
                float value = (float) (Math.sqrt(counts.value(i) / squares) * idf.weight(rows[i]));
                vector.addFound(counts.key(i), rows[i] + 1L, value);
            }
        }
        return vector;
    }

    private void findRows(WordEntries table, IdfTable idf) {
        table.use(Field.TOPIC_ROW, idf);
        rows = Buffers.fit(rows, counts.size());
        for (int i = 0; i < counts.size(); i++) {
            int entry = keyEntries[i];
            if (entry == 0) {
                rows[i] = idf.table().row(counts.key(i));
                continue;
            }
            if (table.get(entry, Field.TOPIC_ROW) == WordEntries.UNKNOWN) {
                table.setRow(entry, Field.TOPIC_ROW, idf.table().row(counts.key(i)));
            }
            rows[i] = table.row(entry, Field.TOPIC_ROW);
        }
    }

    /** Sums the weights of each word's tokens in the story. */
    private void weighWords(ArticleEntries article, IntPredicate story) {
        ArticleText text = article.text();
        wordWeights = Buffers.zeroed(wordWeights, article.wordCount());
        int position = 0;
        for (int p = 0; p < text.paragraphs() && position < MAX_TOKENS; p++) {
            if (story.test(p)) {
                float weight = lineWeight(text, p);
                int step = weight == PROSE_WEIGHT ? 1 : 0;
                int end = text.endToken(p);
                for (int t = text.firstToken(p); t < end && position < MAX_TOKENS; t++, position += step) {
                    wordWeights[article.word(t)] += weight * HALF_WEIGHT_TOKENS / (HALF_WEIGHT_TOKENS + position);
                }
            }
        }
    }

    /** Returns the weight of a paragraph's words, by its form. */
    static float lineWeight(ArticleText text, int paragraph) {
        int size = text.endToken(paragraph) - text.firstToken(paragraph);
        boolean prose = size >= PROSE_TOKENS || (size >= LINE_TOKENS && endsSentence(text, paragraph));
        return prose ? PROSE_WEIGHT : size >= LINE_TOKENS ? LINE_WEIGHT : FRAGMENT_WEIGHT;
    }

    private static boolean endsSentence(ArticleText text, int paragraph) {
        int last = text.end(paragraph) - 1;
        while (last > text.start(paragraph) && "\"'”’)".indexOf(text.chars()[last]) >= 0) {
            last--;
        }
        return ".!?".indexOf(text.chars()[last]) >= 0;
    }

    private void add(ArticleText text, int token, WordEntries table, int entry, float weight) {
        Tokens tokens = text.tokens();
        if (tokens.kind(token) != TokenKind.WORD) {
            return;
        }
        boolean usesEntry = !Stemmer.dependsOnForm(text.chars(), tokens, token);
        if (usesEntry && table.get(entry, Field.TOPIC_KEY) == WordEntries.UNKNOWN) {
            table.set(entry, Field.TOPIC_KEY, key(text, token));
        }
        long key = usesEntry ? table.get(entry, Field.TOPIC_KEY) : key(text, token);
        if (key != NO_KEY) {
            keyEntries[counts.size()] = usesEntry ? entry : 0; // the next new key overwrites a repeat
            counts.add(key, weight);
        }
    }

    /** Returns the key of a word's stem. The stemmer rejects two-letter words, but EU, UK and UN are evidence. */
    private static long key(ArticleText text, int token) {
        Tokens tokens = text.tokens();
        long stem = tokens.end(token) - tokens.start(token) == 2
                ? tokens.hash(token)
                : Stemmer.keyOfWord(text.chars(), tokens, token);
        return stem == 0 || (WordLists.of(tokens.hash(token)) & WordLists.STOP) != 0 ? NO_KEY : NGrams.wordKey(stem);
    }
}
