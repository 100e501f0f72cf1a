package org.parasift.classify.internal.legacy;

import org.parasift.classify.Explanation;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.score.SegmentScorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.TreeScorer;
import org.parasift.classify.internal.segment.ArticleTopic;
import org.parasift.classify.internal.segment.Pass;
import org.parasift.classify.internal.segment.SegmentScores;
import org.parasift.classify.internal.segment.SegmentTable;

/**
 * Takes the topic from the paragraph trees, which have an output for it in models of format versions 1 and 2. Each
 * segment therefore has its own topic score, and the article has no status.
 */
public final class TreeTopicPass implements Pass {
    private final TreeTopic topic;

    public TreeTopicPass(TextModelScorer textScorer) {
        this.topic = new TreeTopic(new SegmentScores(textScorer));
    }

    @Override
    public void run(SegmentTable table) {
        if (table.isOtherLanguage() || table.size() == 0) {
            table.setTopic(ArticleTopic.NONE);
        } else {
            topic.firstSegment = table.get(0).scores;
            table.setTopic(topic);
        }
    }

    /** Removes the topic output from the trees of a model. */
    public static TreeScorer withoutTopicOutput(TreeScorer scorer) {
        if (scorer.outputs() <= SegmentScorer.TOPIC) {
            return scorer;
        }
        return new TreeScorer(
                scorer.trees().firstOutputs(SegmentScorer.TOPIC),
                scorer.smoothing().filter(smoothing -> smoothing.output() < SegmentScorer.TOPIC),
                scorer.second());
    }

    private static final class TreeTopic implements ArticleTopic {
        private SegmentScores firstSegment;

        TreeTopic(SegmentScores firstSegment) {
            this.firstSegment = firstSegment;
        }

        @Override
        public double minimumScore(SegmentScores segment) {
            SegmentScores source = source(segment);
            return source.values()[topicOutput(source)];
        }

        @Override
        public Explanation explain(Verdict verdict, SegmentScores segment) {
            SegmentScores source = source(segment);
            return source.explain(verdict, topicOutput(source));
        }

        /** The blocks of a web page have no topic score, and take that of the story's first segment. */
        private SegmentScores source(SegmentScores segment) {
            return segment.scorer().readsMarkup() ? firstSegment : segment;
        }

        private static int topicOutput(SegmentScores scores) {
            return scores.greatest(SegmentScorer.TOPIC, scores.values().length);
        }
    }
}
