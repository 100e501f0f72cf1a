package org.parasift.classify.internal.classifier;

import org.parasift.classify.internal.parts.singletext.SingleTextScorer;
import org.parasift.classify.internal.parts.unrelated.UnrelatedScorer;
import org.parasift.classify.internal.score.Correction;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.sparse.FeatureBuffer;

/** Receives the inputs that a {@code FineTuning} has at prediction time, in order to fit one. */
@FunctionalInterface
public interface FineTuningInputs {
    /**
     * Receives the inputs of one paragraph.
     *
     * @param paragraph the paragraph's index
     * @param score the model's uncalibrated spam score, without the topic score
     * @param features the sparse features followed by the flags of the dense features; valid during this call
     * @param sparse the number of sparse features
     */
    void accept(int paragraph, double score, FeatureBuffer features, int sparse);

    /**
     * Extracts training inputs from an article. Skips paragraphs in languages that the model does not support.
     *
     * @param scoring the article, with the model to correct
     * @param into receives each paragraph in order
     */
    static void extract(ArticleScoring scoring, FineTuningInputs into) {
        scoring.readTextTable(table -> extract(table, scoring.model().engine().extractor(), into));
    }

    private static void extract(UnitTable table, Extractor extractor, FineTuningInputs into) {
        FeatureBuffer features = new FeatureBuffer();
        for (int line = 0; line < table.lines(); line++) {
            UnitScores scores = table.ofLine(line).prediction.scores();
            if (scores.scorer() instanceof UnrelatedScorer || scores.scorer() instanceof SingleTextScorer) {
                scores = table.ofLine(line).scores;
            }
            if (scores.scorer() instanceof TextModelScorer scorer) {
                AnalyzedPage page = scorer.text().page();
                extractor.bags(page, scores.index(), features);
                int sparse = features.size();
                extractor.extract(page, scores.index(), features);
                into.accept(line, Correction.spamScore(scores.values()), features, sparse);
            }
        }
    }
}
