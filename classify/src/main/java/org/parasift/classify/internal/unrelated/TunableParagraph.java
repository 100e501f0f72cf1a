package org.parasift.classify.internal.unrelated;

import java.util.List;

/**
 * A paragraph that the network keeps, as fine-tuning sees it.
 *
 * @param lines the lines of the article that contain its text
 * @param logOdds its score, to which an {@link UnrelatedTuning} adds a decrease
 * @param beforeIncrease the score to which it adds an increase, which is lower for a protected paragraph
 * @param readsSoft whether it reads like advertising or soft news without fine-tuning
 */
public record TunableParagraph(
        List<Integer> lines, double logOdds, double beforeIncrease, boolean readsSoft, TuningFeatures features) {
    public TunableParagraph {
        lines = List.copyOf(lines);
    }
}
