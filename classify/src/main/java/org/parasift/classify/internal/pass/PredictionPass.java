package org.parasift.classify.internal.pass;

import org.parasift.classify.Basis;
import org.parasift.classify.internal.segment.ArticleTopic;
import org.parasift.classify.internal.segment.Pass;
import org.parasift.classify.internal.segment.Segment;
import org.parasift.classify.internal.segment.SegmentTable;

/** Gives each segment its probabilities, from its own scores and the article's topic. */
public final class PredictionPass implements Pass {
    @Override
    public void run(SegmentTable table) {
        ArticleTopic topic = table.filteredTopic();
        for (int i = 0; i < table.size(); i++) {
            Segment segment = table.get(i);
            segment.prediction.set(segment.scores, topic);
            segment.basis = segment.scores.scorer().basis(i);
            if (segment.basis == Basis.UNKNOWN_LANGUAGE && segment.prediction.isDecidedByTopic()) {
                segment.basis = Basis.SUBJECT;
            }
        }
    }
}
