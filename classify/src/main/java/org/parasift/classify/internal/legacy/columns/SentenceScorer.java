package org.parasift.classify.internal.legacy.columns;

import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;

/** Computes the text scores of part of a paragraph. Not thread-safe. */
public final class SentenceScorer {
    /** The score of an unmistakable prompt such as "Subscribe now." */
    static final float PROMPT = 4;

    private final Extractor extractor;
    private final int spamColumn;
    private final int pageColumn;
    private final int noticeColumn;
    private final AnalyzedPage sentence = new AnalyzedPage();
    private final float[] row;

    /** Three text scores, as log-odds of boilerplate. */
    public record Scores(float spam, float page, float notice) {
        public float boilerplate() {
            return spam + page;
        }

        /** Returns whether the text is story text whatever surrounds it. */
        boolean isClearlyStory() {
            return boilerplate() + notice < -4;
        }

        public boolean isProbablyStory() {
            return notice < -1 && boilerplate() < 0;
        }

        /** Applies a weaker test, for text next to an unmistakable prompt. */
        boolean isPossiblyStory() {
            return notice < 0 && boilerplate() + notice < 1;
        }
    }

    /** Takes the positions of the three scores among the extractor's columns. */
    SentenceScorer(Extractor extractor, int spamColumn, int pageColumn, int noticeColumn) {
        this.extractor = extractor;
        this.spamColumn = spamColumn;
        this.pageColumn = pageColumn;
        this.noticeColumn = noticeColumn;
        this.row = new float[extractor.columns().size()];
    }

    Scores score(String text) {
        sentence.open(text, extractor.tokenizer());
        extractor.fillTextScores(sentence, 0, row);
        return new Scores(row[spamColumn], row[pageColumn], row[noticeColumn]);
    }
}
