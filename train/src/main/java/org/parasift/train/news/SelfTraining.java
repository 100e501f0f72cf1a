package org.parasift.train.news;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;

/** Labels paragraphs of articles without labels by a first model, where it is sure. */
final class SelfTraining {
    /** The probability from which the first model's label is used for training. */
    private static final double SURE = 0.9;

    private static final int ARTICLES_OF_A_SITE = 14;

    private SelfTraining() {}

    /** Paragraphs of articles that share nothing with labelled ones, some of each site, of which a model is sure. */
    static List<Example> label(Model model, NewsData data, List<RawArticle> raw) {
        Set<Integer> labelled = data.labelledClusters();
        ParagraphClassifier classifier = ParagraphClassifier.of(model);
        Map<String, Integer> ofSite = new HashMap<>();
        List<Example> sure = new ArrayList<>();
        for (RawArticle article : raw) {
            boolean alike = labelled.contains(data.clusterOf(article.article()));
            if (alike || ofSite.merge(article.site(), 1, Integer::sum) > ARTICLES_OF_A_SITE) {
                continue;
            }
            for (Verdict verdict : classifier.classify(article.article())) {
                if (verdict.probability() >= SURE) {
                    int paragraph = verdict.paragraph().index();
                    sure.add(new Example(
                            article.article(), paragraph, verdict.label(), "", Sure.YES, article.site(), 0));
                }
            }
        }
        return sure;
    }
}
