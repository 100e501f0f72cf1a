package org.parasift.classify.internal.parts.words;

import java.util.function.LongToDoubleFunction;

/** The weights of a linear model, by feature key and label. A positive weight speaks for the label. Thread-safe. */
public interface KeyWeights {
    /** Tests whether the model has any weight for a feature. */
    boolean has(long key);

    /** Returns the weights of a label, which are 0 for unknown features. */
    LongToDoubleFunction of(int label);
}
