package org.parasift.classify;

import java.util.List;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureVector;
import org.parasift.features.Page;

/** Gives a paragraph its scores, before link function and calibration. Immutable and thread-safe. */
interface Scorer {
    /** The number of scores: one for two labels, in favour of the second; else one for each label. */
    int outputs();

    void score(FeatureExtractor extractor, Page page, int paragraph, Scratch scratch, double[] into);

    /** What an output's score is the sum of, without {@link RunSmoothing}; added in their order the reasons give it exactly. */
    List<Reason> reasons(FeatureExtractor extractor, Page page, int paragraph, Scratch scratch, int output);

    /**
     * What scoring writes into; owned by one thread.
     *
     * @param trees what trees say of the open text
     */
    record Scratch(FeatureVector vector, ContextScorer trees) {
        Scratch(FeatureExtractor extractor, int outputs) {
            this(new FeatureVector(), new ContextScorer(extractor.columns(), outputs));
        }
    }
}
