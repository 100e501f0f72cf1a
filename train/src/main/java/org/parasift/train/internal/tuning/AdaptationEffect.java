package org.parasift.train.internal.tuning;

import java.util.List;
import org.parasift.train.eval.PairedComparison;
import org.parasift.train.eval.Prediction;

/**
 * Compares a model before and after adaptation, on labelled articles that neither was trained on.
 *
 * @param after the out-of-fold predictions of the adapted model
 */
public record AdaptationEffect(List<Prediction> after, PairedComparison comparison, StoryLoss story) {
    public AdaptationEffect {
        after = List.copyOf(after);
    }
}
