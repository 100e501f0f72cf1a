package org.parasift.train.finetune;

/** Holds a paragraph's inputs and its label. */
record TrainingRow(Input input, boolean spam) {
    /** The base model's uncalibrated score and a paragraph's keys: first sparse features with {@code values}, then flags. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Input(double score, long[] keys, float[] values) {}
}
