package org.parasift.classify.internal.pipeline.score;

import org.parasift.features.internal.page.Page;
import org.parasift.features.internal.recipe.FeatureExtractor;
import org.parasift.features.internal.sparse.FeatureVector;

/** The paragraph that a {@link ScoreAdjustment} works on, with scratch space. Reusable; owned by one thread. */
public final class ScoredParagraph {
    public final PreparedText text;
    final FeatureExtractor extractor;
    public final Page page;
    final FeatureVector features = new FeatureVector();

    /** The paragraph's index in the text. */
    public int index;

    /** The scores to adjust. */
    public final double[] scores;

    /** The key of the article's site. */
    public long site;

    /** The spam score before fine-tuning. */
    double untuned;

    ScoredParagraph(PreparedText text, FeatureExtractor extractor, int outputs) {
        this.text = text;
        this.extractor = extractor;
        this.page = text.page();
        this.scores = new double[outputs];
    }
}
