package org.parasift.classify.internal.score;

import java.util.List;
import org.parasift.classify.Reason;
import org.parasift.features.internal.learned.LineMemory;

/**
 * Raises the boilerplate score of a line that appears in several articles of a site. Applies to news models whose recipe
 * lacks {@code site-memory}, so that their trees have not learned this evidence. Models adapted by release 0.3.0 or earlier
 * depend on it; newer ones store site templates instead.
 */
public record RecurringLines(LineMemory memory) implements ScoreAdjustment {
    /** The log-odds by which held-out scores underestimate recurring lines. */
    private static final double EVIDENCE = 2.1;

    @Override
    public void adjust(ScoredParagraph paragraph) {
        paragraph.scores[0] += articles(paragraph) > 0 ? EVIDENCE : 0;
    }

    @Override
    public void explain(ScoredParagraph paragraph, int output, List<Reason> reasons) {
        if (output == 0 && articles(paragraph) > 0) {
            reasons.add(new Reason("memory:recurring", articles(paragraph), EVIDENCE));
        }
    }

    private int articles(ScoredParagraph paragraph) {
        return memory.articlesWith(paragraph.page, paragraph.index, paragraph.site);
    }
}
