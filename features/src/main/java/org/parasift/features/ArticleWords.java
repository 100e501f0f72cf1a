package org.parasift.features;

import java.util.function.IntPredicate;
import org.parasift.features.text.ArticleText;
import org.parasift.features.text.Buffers;
import org.parasift.features.text.Stemmer;
import org.parasift.features.text.Vocabulary;
import org.parasift.features.text.WordLists;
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

    private final FeatureVector counts = new FeatureVector();
    private final FeatureVector vector = new FeatureVector();
    private final ArticleText titleText = new ArticleText();
    private float[] wordWeights = new float[512];

    /** Creates an extractor. */
    public ArticleWords() {}

    /**
     * Counts the word stems of an article, weighted by position. Stop words and numbers are skipped.
     *
     * @param page the open article
     * @param title the article's title, or an empty string
     * @return the weighted counts, valid until the next call
     */
    public FeatureVector count(Page page, String title) {
        return count(page, title, paragraph -> true);
    }

    private FeatureVector count(Page page, String title, IntPredicate story) {
        counts.clear();
        ArticleText text = page.text();
        Vocabulary vocabulary = page.vocabulary();
        weighWords(text, vocabulary, story);
        long[] stems = vocabulary.stems(text);
        for (int word = 0; word < vocabulary.size(); word++) {
            if (wordWeights[word] > 0 && (vocabulary.lists(word) & WordLists.STOP) == 0) {
                add(text.tokens(), vocabulary.firstToken(word), stems[word], wordWeights[word]);
            }
        }
        titleText.read(title, Tokenizer.standard());
        Tokens titleTokens = titleText.tokens();
        for (int i = 0; i < titleTokens.size(); i++) {
            if ((WordLists.of(titleTokens.hash(i)) & WordLists.STOP) == 0) {
                add(titleTokens, i, Stemmer.keyOfWord(titleText.chars(), titleTokens, i), TITLE_WEIGHT);
            }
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
    public FeatureVector weigh(Page page, String title, Idf idf) {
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
    public FeatureVector weigh(Page page, String title, IntPredicate story, Idf idf) {
        count(page, title, story).find(idf.table());
        double squares = NORM_SMOOTHING;
        for (int i = 0; i < counts.size(); i++) {
            double weight = idf.weight(counts.row(i) - 1);
            squares += counts.value(i) * weight * weight;
        }
        vector.clear(idf.table().index(), counts.size());
        for (int i = 0; i < counts.size(); i++) {
            if (counts.row(i) > 0) {
                float value = (float) (Math.sqrt(counts.value(i) / squares) * idf.weight(counts.row(i) - 1));
                vector.addFound(counts.key(i), counts.entry(i), value);
            }
        }
        return vector;
    }

    private void weighWords(ArticleText text, Vocabulary vocabulary, IntPredicate story) {
        wordWeights = Buffers.zeroed(wordWeights, vocabulary.size());
        int position = 0;
        for (int p = 0; p < text.paragraphs() && position < MAX_TOKENS; p++) {
            if (!story.test(p)) {
                continue;
            }
            float weight = lineWeight(text, p);
            for (int t = text.firstToken(p); t < text.endToken(p) && position < MAX_TOKENS; t++) {
                wordWeights[vocabulary.at(t)] += weight * HALF_WEIGHT_TOKENS / (HALF_WEIGHT_TOKENS + position);
                position += weight == PROSE_WEIGHT ? 1 : 0;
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

    /** Counts a word by its stem. The stemmer rejects two-letter words, but EU, UK and UN are evidence. */
    private void add(Tokens tokens, int token, long stem, float weight) {
        long hash = tokens.end(token) - tokens.start(token) == 2 ? tokens.hash(token) : stem;
        if (hash != 0 && tokens.kind(token) == TokenKind.WORD) {
            counts.add(NGrams.wordKey(hash), weight);
        }
    }
}
