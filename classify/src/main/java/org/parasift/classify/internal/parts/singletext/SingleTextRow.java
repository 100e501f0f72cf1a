package org.parasift.classify.internal.parts.singletext;

import org.parasift.classify.internal.parts.unrelated.TuningFeatures;

/**
 * The features that a {@link SingleTextModel} has for one text.
 *
 * @param logOdds the score that it gives the text
 * @param inputs a value for each {@link SingleTextModel.Input}
 * @param keys the keys of the sparse features
 * @param values their values
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record SingleTextRow(
        double logOdds,
        double[] inputs,
        long[] keys,
        double[] values,
        TuningFeatures subwords,
        boolean isOtherLanguage) {}
