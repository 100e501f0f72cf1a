package org.parasift.classify.internal.score;

import java.util.List;
import java.util.Optional;
import org.parasift.features.internal.recipe.Extractor;

/**
 * The parts of a model that turn a paragraph into probabilities. Immutable and thread-safe; {@link TextModelScorer}
 * applies them.
 *
 * @param extractor computes the features
 * @param scorer computes the raw scores
 * @param adjustments change these scores, in order
 * @param ownOutputs the number of scores that describe the paragraph itself; any others describe the article's topic
 * @param outputLayer converts the scores to probabilities
 */
public record TextModel(
        Extractor extractor,
        Scorer scorer,
        List<ScoreAdjustment> adjustments,
        int ownOutputs,
        OutputLayer outputLayer) {
    public TextModel {
        adjustments = List.copyOf(adjustments);
    }

    /** Returns the adjustment that applies fine-tuning, which is the last one. */
    public Optional<Correction> correction() {
        return !adjustments.isEmpty() && adjustments.getLast() instanceof Correction last
                ? Optional.of(last)
                : Optional.empty();
    }
}
