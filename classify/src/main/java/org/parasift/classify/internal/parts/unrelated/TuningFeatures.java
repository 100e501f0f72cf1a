package org.parasift.classify.internal.parts.unrelated;

/**
 * The inputs that an {@link UnrelatedTuning} has for one paragraph.
 *
 * @param subwords its distinct rows of the vocabulary
 * @param lengths the length of each subword's vector
 * @param vectorSum the sum of their vectors
 * @param norm the divisor of the weighted sum
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record TuningFeatures(int[] subwords, float[] lengths, float[] vectorSum, double norm) {
    /** Copies the paragraph that was read last. */
    public static TuningFeatures of(ParagraphWords words) {
        int[] subwords = new int[words.size()];
        float[] lengths = new float[subwords.length];
        for (int i = 0; i < subwords.length; i++) {
            subwords[i] = words.row(i);
            lengths[i] = words.length(i);
        }
        return new TuningFeatures(subwords, lengths, words.vectorSum(0, subwords.length), words.norm());
    }
}
