package org.parasift.classify.internal.score;

import org.parasift.classify.Link;
import org.parasift.classify.internal.network.Network;
import org.parasift.features.FeatureExtractor;

/**
 * Scores the units of a text with a network. The model's recipe serves only fine-tuning.
 *
 * @param cleansOtherLanguages false if text that is not English is to be kept whole
 */
public record NetworkScorer(Network network, boolean cleansOtherLanguages) implements Scorer {
    @Override
    public int outputs() {
        return 1;
    }

    @Override
    public boolean canBeFineTuned(Link link) {
        return true;
    }

    @Override
    public Worker worker(FeatureExtractor extractor, PreparedText text) {
        return new NetworkWorker(network, text);
    }
}
