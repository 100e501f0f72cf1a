package org.parasift.classify.internal.unrelated;

import java.util.List;

/**
 * A paragraph that the network keeps, as fine-tuning sees it.
 *
 * @param lines the lines of the article that contain its text
 * @param logOdds the score to which an {@link UnrelatedTuning} adds its change
 * @param readsSoft whether it reads like advertising or soft news without fine-tuning
 */
public record TunableParagraph(List<Integer> lines, double logOdds, boolean readsSoft, TuningFeatures features) {
    public TunableParagraph {
        lines = List.copyOf(lines);
    }
}
