package org.parasift.classify.internal.parts.unrelated;

import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.features.internal.network.SubwordVectors;

/**
 * Labels a single English paragraph as spam if the topic filter doubts it and its words are plainly not about geopolitics.
 * Such a paragraph is already marked for review. The pass runs last and changes no decision, so it removes nothing at any
 * threshold. Owned by one thread.
 */
public final class OffTopicPass implements Pass {
    private final PreparedText text;
    private final OffTopicScorer scorer;
    private final UnitScores scores;

    public OffTopicPass(TextModelScorer network, OffTopicModel model, SubwordVectors vectors) {
        this.text = network.text();
        this.scorer = new OffTopicScorer(
                model,
                text.page(),
                vectors,
                OutputLayer.logistic(network.outputLayer().labels()));
        this.scores = new UnitScores(network);
    }

    @Override
    public void run(UnitTable table) {
        ArticleTopic topic = table.filteredTopic();
        if (topic.status() != Topic.Status.REVIEW
                || table.isOtherLanguage()
                || !SingleParagraphPass.isSingleParagraph(table, text)) {
            return;
        }
        // Boilerplate that is attached to the paragraph says nothing about its topic.
        int first = table.size();
        int last = -1;
        for (int i = 0; i < table.size(); i++) {
            if (isDoubtedStory(table.get(i))) {
                first = Math.min(first, i);
                last = i;
            }
        }
        if (last < 0 || !scorer.read(first, last, topic.probability())) {
            return;
        }
        scores.compute(scorer, 0);
        for (int i = first; i <= last; i++) {
            Unit unit = table.get(i);
            if (isDoubtedStory(unit)) {
                unit.prediction.set(scores, topic);
                unit.basis = Basis.SUBJECT;
            }
        }
    }

    private static boolean isDoubtedStory(Unit unit) {
        return unit.decision == Decision.REVIEW && !unit.prediction.isSpam() && !unit.basis.isUnreadable();
    }
}
