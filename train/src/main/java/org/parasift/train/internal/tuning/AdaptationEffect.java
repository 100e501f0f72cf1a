package org.parasift.train.internal.tuning;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.eval.PairedComparison;

/**
 * Compares a model before and after adaptation, on labelled articles that neither was trained on.
 *
 * @param after the out-of-fold predictions of the adapted model
 */
public record AdaptationEffect(List<Prediction> after, PairedComparison comparison, StoryLoss story) {
    public AdaptationEffect {
        after = List.copyOf(after);
    }

    /** Returns why the adapted model is saved only on request, as the words that follow "the model". */
    public Optional<String> objection() {
        if (story.isClear()) {
            return Optional.of(story.describe());
        }
        PairedComparison.Difference f1 = comparison.f1();
        return f1.value() < 0
                ? Optional.of(String.format(Locale.ROOT, "has a lower spam F1, %.3f instead of %.3f", f1.b(), f1.a()))
                : Optional.empty();
    }
}
