package org.parasift.train.eval;

/**
 * Counts the right and wrong predictions of one label. For the topic filter, that label is {@code on-topic}: the false negatives
 * are the relevant articles that are lost, and the false positives the other articles that are kept.
 *
 * @param truePositives the rows that have the label and get it
 * @param falsePositives the rows that get the label wrongly
 * @param falseNegatives the rows that have the label, but do not get it
 * @param trueNegatives the rows that neither have nor get the label
 */
public record ConfusionCounts(long truePositives, long falsePositives, long falseNegatives, long trueNegatives) {
    /** {@return the number of rows that have the label} */
    public long positives() {
        return truePositives + falseNegatives;
    }

    /** {@return the number of rows that do not have the label} */
    public long negatives() {
        return falsePositives + trueNegatives;
    }

    /** {@return the number of rows that get the label} */
    public long predicted() {
        return truePositives + falsePositives;
    }

    /** {@return the fraction of the label's predictions that are right, or 0 if there are none} */
    public double precision() {
        return (double) truePositives / Math.max(1, predicted());
    }

    /** {@return the fraction of the label's rows that get it, or 0 if there are none} */
    public double recall() {
        return (double) truePositives / Math.max(1, positives());
    }

    /** {@return the harmonic mean of precision and recall} */
    public double f1() {
        return 2.0 * truePositives / Math.max(1, positives() + predicted());
    }
}
