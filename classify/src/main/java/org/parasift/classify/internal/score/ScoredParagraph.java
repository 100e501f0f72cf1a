package org.parasift.classify.internal.score;

import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.sparse.FeatureBuffer;

/** The paragraph that a {@link ScoreAdjustment} works on, with scratch space. Reusable; owned by one thread. */
public final class ScoredParagraph {
    public final PreparedText text;
    final Extractor extractor;
    public final AnalyzedPage page;
    final FeatureBuffer features = new FeatureBuffer();

    /** The paragraph's index in the text. */
    public int index;

    /** The scores to adjust. */
    public final double[] scores;

    /** The key of the article's site. */
    public long site;

    /** The spam score before fine-tuning. */
    double untuned;

    ScoredParagraph(PreparedText text, Extractor extractor, int outputs) {
        this.text = text;
        this.extractor = extractor;
        this.page = text.page();
        this.scores = new double[outputs];
    }
}
