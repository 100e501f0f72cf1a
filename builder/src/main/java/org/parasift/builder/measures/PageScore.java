package org.parasift.builder.measures;

import org.parasift.train.internal.markup.LabelledPage;
import org.parasift.train.internal.markup.WordGrams.Score;

/**
 * The word 4-gram scores of the text that was extracted from a page.
 *
 * @param strict counts headlines, standfirsts and captions that the ground truth omits as errors
 * @param forgiving ignores them
 */
public record PageScore(LabelledPage page, Score strict, Score forgiving) {
    /** Scores an extracted text against the page's ground truth. */
    public static PageScore of(LabelledPage page, String extracted) {
        return new PageScore(page, page.score(extracted, false), page.score(extracted, true));
    }

    /** Returns whether more than half of the story is missing. */
    public boolean losesHalf() {
        return strict.recall() < 0.5;
    }
}
