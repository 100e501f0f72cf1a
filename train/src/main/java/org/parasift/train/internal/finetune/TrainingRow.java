package org.parasift.train.internal.finetune;

import org.parasift.train.corpus.Example;

/**
 * Holds a paragraph's inputs and its label.
 *
 * @param article the number of its article
 * @param recurs whether it is spam that another labelled article has too
 */
record TrainingRow(Example label, Input input, int article, boolean recurs) {
    /** The base model's uncalibrated score and a paragraph's keys: first sparse features with {@code values}, then flags. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Input(double score, long[] keys, float[] values) {}

    boolean spam() {
        return isSpam(label);
    }

    static boolean isSpam(Example label) {
        return label.label().equals("spam");
    }

    TrainingRow with(float[] values) {
        return new TrainingRow(label, new Input(input.score, input.keys, values), article, recurs);
    }
}
