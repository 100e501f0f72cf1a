package org.parasift.classify.internal.pipeline.score;

import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.features.internal.recipe.FeatureExtractor;

/**
 * Scores the units of a text with a network. The model's recipe serves only fine-tuning.
 *
 * @param cleansOtherLanguages false if text that is not English is to be kept whole
 * @param generation identifies the encoder and the passes, which the structure of the network does not show
 */
public record NetworkScorer(Network network, boolean cleansOtherLanguages, Generation generation) implements Scorer {
    /** The generation of a newly trained network. */
    public static final Generation LATEST_GENERATION = Generation.NETWORK_2;

    /** Returns whether HTML entities are scored as their characters. */
    public boolean decodesEntities() {
        return generation != Generation.NETWORK_1;
    }

    /** Returns whether the rules for short items and captions apply. */
    public boolean hasSafeguards() {
        return generation != Generation.NETWORK_1;
    }

    @Override
    public int outputs() {
        return 1;
    }

    @Override
    public boolean acceptsCorrection(Link link) {
        return true;
    }

    @Override
    public Worker worker(FeatureExtractor extractor, PreparedText text) {
        return new NetworkWorker(network, text);
    }
}
