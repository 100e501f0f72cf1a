package org.parasift.classify.internal.parts.unrelated;

import java.util.List;

/**
 * A paragraph that the network keeps, as fine-tuning sees it.
 *
 * @param lines the lines of the article that contain its text
 * @param logOdds its score, to which an {@link UnrelatedTuning} adds a decrease
 * @param beforeIncrease the score to which it adds an increase, which is lower for a protected paragraph
 * @param readsSoft whether it reads like advertising, soft news or a pitch without fine-tuning
 */
public record TunableParagraph(
        List<Integer> lines, double logOdds, double beforeIncrease, boolean readsSoft, TuningFeatures features) {
    public TunableParagraph {
        lines = List.copyOf(lines);
    }

    /** Combines two scores of the same paragraph, of which the higher one counts. */
    public TunableParagraph or(TunableParagraph other) {
        return new TunableParagraph(
                lines,
                Math.max(logOdds, other.logOdds),
                Math.max(beforeIncrease, other.beforeIncrease),
                readsSoft || other.readsSoft,
                features);
    }
}
