package org.parasift.classify.internal.parts.network;

import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.features.internal.recipe.Extractor;

/**
 * Scores the units of a text with a network. The model's recipe serves only fine-tuning.
 */
public record NetworkScorer(Network network, NetworkSwitches switches) implements Scorer {
    @Override
    public int outputs() {
        return 1;
    }

    @Override
    public boolean acceptsCorrection(Link link) {
        return true;
    }

    @Override
    public Worker worker(Extractor extractor, PreparedText text) {
        return new NetworkWorker(network, text);
    }
}
