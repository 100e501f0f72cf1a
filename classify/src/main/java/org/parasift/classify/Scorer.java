package org.parasift.classify;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureVector;
import org.parasift.features.Page;

/** Computes the scores of a paragraph, before the link function and calibration. Immutable and thread-safe. */
interface Scorer {
    /** Returns the number of scores: one per label, or a single one for the second of two labels. */
    int outputs();

    void score(FeatureExtractor extractor, Page page, int paragraph, Scratch scratch, double[] into);

    /** Returns the terms that sum exactly to one score, in order and without {@link RunSmoothing}. */
    List<Reason> reasons(FeatureExtractor extractor, Page page, int paragraph, Scratch scratch, int output);

    /** Holds the buffers of one thread; {@code trees} is null for a linear model. */
    record Scratch(FeatureVector vector, @Nullable ContextScorer trees) {}
}
