package org.parasift.classify.internal.math.weights;

/** Converts log-odds to a probability, with the same result on every machine. */
public final class Logistic {
    private Logistic() {}

    /** Returns the probability that corresponds to a score. */
    public static double of(double score) {
        return 1 / (1 + StrictMath.exp(-score));
    }
}
