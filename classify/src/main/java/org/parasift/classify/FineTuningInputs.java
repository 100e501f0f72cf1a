package org.parasift.classify;

import org.parasift.classify.internal.score.Correction;
import org.parasift.classify.internal.score.ScoredParagraph;
import org.parasift.features.FeatureVector;
import org.parasift.text.Article;

/** Receives the inputs that a {@link FineTuning} has at prediction time, in order to fit one. */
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
    void accept(int paragraph, double score, FeatureVector features, int sparse);

    /**
     * Extracts training inputs from an article. Skips paragraphs in languages that the model does not support.
     *
     * @param classifier the classifier to correct
     * @param article the article
     * @param into receives each paragraph in order
     */
    static void extract(ParagraphClassifier classifier, Article article, FineTuningInputs into) {
        FeatureVector features = new FeatureVector();
        Session session = classifier.session();
        session.open(article);
        for (int p = 0; p < article.paragraphs().size(); p++) {
            session.classify(p);
            ScoredParagraph scored = session.scored();
            if (scored != null) {
                scored.extractor.bags(scored.page, scored.index, features);
                int sparse = features.size();
                scored.extractor.extract(scored.page, scored.index, features);
                into.accept(p, Correction.spamScore(scored.scores), features, sparse);
            }
        }
    }
}
