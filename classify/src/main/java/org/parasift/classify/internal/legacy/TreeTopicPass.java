package org.parasift.classify.internal.legacy;

import org.parasift.classify.Explanation;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnitScorer;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;

/**
 * Takes the topic from the paragraph trees, which have an output for it in models of format versions 1 and 2. Each
 * unit therefore has its own topic score, and the article has no status.
 */
public final class TreeTopicPass implements Pass {
    private final TreeTopic topic;

    public TreeTopicPass(TextModelScorer textScorer) {
        this.topic = new TreeTopic(new UnitScores(textScorer));
    }

    @Override
    public void run(UnitTable table) {
        if (table.isOtherLanguage() || table.size() == 0) {
            table.setTopic(ArticleTopic.NONE);
        } else {
            topic.firstUnit = table.get(0).scores;
            table.setTopic(topic);
        }
    }

    private static final class TreeTopic implements ArticleTopic {
        private UnitScores firstUnit;

        TreeTopic(UnitScores firstUnit) {
            this.firstUnit = firstUnit;
        }

        @Override
        public double minimumScore(UnitScores unit) {
            UnitScores source = source(unit);
            return source.values()[topicOutput(source)];
        }

        @Override
        public Explanation explain(Verdict verdict, UnitScores unit) {
            UnitScores source = source(unit);
            return source.explain(verdict, topicOutput(source));
        }

        /** The blocks of a web page have no topic score, and take that of the story's first unit. */
        private UnitScores source(UnitScores unit) {
            return unit.scorer().readsMarkup() ? firstUnit : unit;
        }

        private static int topicOutput(UnitScores scores) {
            return scores.greatest(UnitScorer.TOPIC, scores.values().length);
        }
    }
}
