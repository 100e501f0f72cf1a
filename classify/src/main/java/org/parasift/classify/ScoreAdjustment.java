package org.parasift.classify;

import java.util.List;

/** Changes the scores of a paragraph before they are converted to probabilities. Immutable and thread-safe. */
interface ScoreAdjustment {
    /** Adjusts {@code paragraph.scores} in place. */
    void adjust(ScoredParagraph paragraph);

    /** Appends the terms that {@link #adjust} added to one score. */
    void explain(ScoredParagraph paragraph, int output, List<Reason> reasons);
}
