package org.parasift.features.internal.page;

import org.parasift.features.internal.learned.TextScorer;

/** The scores that a {@link TextScorer} gives to the words of an article and of its paragraphs. */
public interface ArticleScores {
    /** Scores the open article. Call this before any other method. */
    void find();

    double paragraph(int paragraph, int score);

    /** Returns a paragraph's score mapped to the range -1 to 1: {@code tanh(score / 2)}. */
    float squashed(int paragraph, int score);

    /** Returns the article's mean score, with sentences weighted by length and headlines almost ignored. */
    double mean(int score);

    /** Returns the same mean over the article's lead. */
    double lead(int score);

    /** Returns the score of the whole article as one text; see {@code FeatureRecipe.ofWholeArticles}. */
    double whole(int score);
}
