package org.parasift.features;

import org.parasift.features.text.Vocabulary;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/** Extracts one sparse vector for a whole article and its title. Reusable and owned by one thread. */
public final class ArticleWords {
    /** Each word of the title counts as this many words of the text. */
    private static final float TITLE_COUNT = 3;

    private final FeatureVector vector = new FeatureVector();
    private final Tokens tokens = new Tokens();

    /** Creates an extractor. */
    public ArticleWords() {}

    /**
     * Counts the words of an article.
     *
     * @param page the open article
     * @param title the article's title, or an empty string
     * @return the counts, valid until the next call
     */
    public FeatureVector count(Page page, String title) {
        vector.clear();
        Vocabulary vocabulary = page.vocabulary();
        for (int word = 0; word < vocabulary.size(); word++) {
            vector.add(NGrams.wordKey(vocabulary.hash(word)), vocabulary.count(word));
        }
        tokens.clear();
        Tokenizer.standard().tokenize(title, 0, title.length(), tokens);
        for (int i = 0; i < tokens.size(); i++) {
            vector.add(NGrams.wordKey(tokens.hash(i)), TITLE_COUNT);
        }
        return vector;
    }

    /**
     * Computes the L2-normalized tf-idf vector of an article.
     *
     * @param page the open article
     * @param title the article's title, or an empty string
     * @param idf the inverse document frequencies; other words are ignored
     * @return the vector, valid until the next call
     */
    public FeatureVector weigh(Page page, String title, Idf idf) {
        count(page, title).weigh(Weighting.TFIDF, idf);
        return vector;
    }
}
