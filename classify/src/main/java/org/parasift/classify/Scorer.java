package org.parasift.classify;

import org.parasift.features.FeatureVector;

/**
 * Keeps a class of releases 0.2.0 and 0.3.0. A record in an interface is implicitly public, so {@link Scratch} is among
 * their public classes although no other package can name it. Nothing uses it; see {@code internal.score.Scorer}.
 */
interface Scorer {
    /** The buffers of the prediction code of those releases. */
    record Scratch(FeatureVector vector, ContextScorer trees) {}
}
