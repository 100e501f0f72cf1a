package org.parasift.train.finetune;

/** Holds a paragraph's inputs and its label. */
record TrainingRow(Input input, boolean spam) {
    /**
     * Holds the inputs of a paragraph.
     *
     * @param score the base model's uncalibrated score
     * @param values the values of the sparse features, whose keys come first; the other keys are flags
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Input(double score, long[] keys, float[] values) {}
}
