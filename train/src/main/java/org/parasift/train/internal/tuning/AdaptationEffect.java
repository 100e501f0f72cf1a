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
 * @param objection why the adapted model is saved only on request, as the words that follow "the model"
 */
public record AdaptationEffect(
        List<Prediction> after, PairedComparison comparison, StoryLoss story, Optional<String> objection) {
    public AdaptationEffect {
        after = List.copyOf(after);
    }

    /** Objects to a model that loses story or has a lower spam F1. */
    public static AdaptationEffect of(List<Prediction> after, PairedComparison comparison, StoryLoss story) {
        return new AdaptationEffect(after, comparison, story, objectionTo(comparison, story));
    }

    public AdaptationEffect withObjectionOf(AdaptationEffect other) {
        return new AdaptationEffect(after, comparison, story, other.objection);
    }

    private static Optional<String> objectionTo(PairedComparison comparison, StoryLoss story) {
        if (story.isClear()) {
            return Optional.of(story.describe());
        }
        PairedComparison.Difference f1 = comparison.f1();
        return f1.value() < 0
                ? Optional.of(String.format(
                        Locale.ROOT, "has a lower %s, %.3f instead of %.3f", comparison.metric(), f1.b(), f1.a()))
                : Optional.empty();
    }
}
