package org.parasift.features;

import java.util.function.IntPredicate;
import org.parasift.features.text.ArticleText;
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

    private final FeatureVector counts = new FeatureVector();
    private final ArticleText titleText = new ArticleText();
    private final Counter counter = new Counter();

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
    public FeatureVector count(Page page, String title, IntPredicate story, Subwords vocabulary) {
        counts.clear();
        counter.position = 0;
        titleText.read(title, Tokenizer.standard());
        read(titleText, 0, ArticleWords.TITLE_WEIGHT, vocabulary);
        ArticleText text = page.text();
        for (int p = 0; p < text.paragraphs() && counter.position < MAX_SUBWORDS; p++) {
            if (story.test(p)) {
                read(text, p, ArticleWords.lineWeight(text, p), vocabulary);
            }
        }
        return counts;
    }

    private void read(ArticleText text, int paragraph, float weight, Subwords vocabulary) {
        int first = text.firstToken(paragraph);
        int end = Math.min(text.endToken(paragraph), first + MAX_SUBWORDS - counter.position);
        counter.weight = weight;
        vocabulary.split(text.chars(), text.tokens(), first, end, counter);
    }

    private final class Counter implements Subwords.Sink {
        float weight;
        int position;

        @Override
        public void accept(int row, int start, int end) {
            counts.add(row, weight * HALF_WEIGHT / (HALF_WEIGHT + position));
            position += weight == ArticleWords.PROSE_WEIGHT ? 1 : 0;
        }
    }
}
