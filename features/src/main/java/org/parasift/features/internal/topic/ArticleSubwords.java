package org.parasift.features.internal.topic;

import java.util.function.IntPredicate;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.features.internal.text.WordEntries.Field;
import org.parasift.features.internal.vectors.SubwordList;
import org.parasift.features.internal.vectors.Subwords;
import org.parasift.token.Tokenizer;

/**
 * Counts the {@link Subwords} of an article and its title, in any language. As in {@link ArticleWords}, the title and the lead
 * count most, and stored topic models depend on the constants. Reusable and owned by one thread.
 */
public final class ArticleSubwords {
    /** A subword has half the weight after this many subwords of prose. */
    private static final float HALF_WEIGHT = 120;

    /** Reading stops after about this many subwords of prose. */
    private static final int MAX_SUBWORDS = 300;

    private final FeatureBuffer counts = new FeatureBuffer();
    private final ArticleText titleText = new ArticleText();
    private final SubwordList found = new SubwordList();

    /** The number of subwords of prose that have been counted. */
    private int position;

    /** Creates an extractor. */
    public ArticleSubwords() {}

    /**
     * Counts the subwords of an article, weighted by position.
     *
     * @param page the open article
     * @param title the article's title, or an empty string
     * @param story selects the paragraphs to read, by index
     * @param vocabulary the subwords
     * @return the weighted counts, whose keys are rows of the vocabulary; valid until the next call
     */
    public FeatureBuffer count(AnalyzedPage page, String title, IntPredicate story, Subwords vocabulary) {
        counts.clear();
        position = 0;
        titleText.read(title, Tokenizer.standard());
        found.clear();
        vocabulary.split(titleText.chars(), titleText.tokens(), 0, end(titleText, 0), found);
        addFound(ArticleWords.TITLE_WEIGHT);
        ArticleText text = page.text();
        for (int p = 0; p < text.paragraphs() && position < MAX_SUBWORDS; p++) {
            if (story.test(p)) {
                vocabulary.split(page.entries(), Field.TOPIC_SUBWORDS, text.firstToken(p), end(text, p), found);
                addFound(ArticleWords.lineWeight(text, p));
            }
        }
        return counts;
    }

    /** Returns the token after the last one that is read of a paragraph. */
    private int end(ArticleText text, int paragraph) {
        return Math.min(text.endToken(paragraph), text.firstToken(paragraph) + MAX_SUBWORDS - position);
    }

    private void addFound(float weight) {
        int[] rows = found.rows();
        int step = weight == ArticleWords.PROSE_WEIGHT ? 1 : 0;
        for (int i = 0; i < found.size(); i++, position += step) {
            counts.add(rows[i], weight * HALF_WEIGHT / (HALF_WEIGHT + position));
        }
    }
}
