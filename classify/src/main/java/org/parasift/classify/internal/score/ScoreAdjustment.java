package org.parasift.classify.internal.score;

import java.util.List;
import org.parasift.classify.Reason;

/** Changes the scores of a paragraph before they are converted to probabilities. Immutable and thread-safe. */
public interface ScoreAdjustment {
    /** Adjusts {@code paragraph.scores} in place. */
    void adjust(ScoredParagraph paragraph);

    /** Appends the terms that {@link #adjust} added to one score. */
    void explain(ScoredParagraph paragraph, int output, List<Reason> reasons);
}
