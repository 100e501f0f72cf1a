package org.parasift.train.internal.settings;

import org.parasift.classify.Model;
import org.parasift.classify.TextScores;

/** Applies the {@code pruning} section of the settings to a trained model. */
public final class Pruning {
    private Pruning() {}

    /** Returns a news model with only the highest-weighted features of its text scores. */
    public static Model apply(Model model, Settings settings) {
        TextScores scores = (TextScores) model.knowledge().scorer().orElseThrow();
        return model.with(model.knowledge().with(scores.compact(settings.integer("pruning.text-score-size"))));
    }
}
