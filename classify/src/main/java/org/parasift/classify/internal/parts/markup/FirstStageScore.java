package org.parasift.classify.internal.parts.markup;

/** Interprets the score that the first stage of a markup model gives a block. */
public final class FirstStageScore {
    /** A probability of 0.99, in log-odds. */
    private static final double CERTAIN = 4.6;

    private FirstStageScore() {}

    /** Returns whether a score leaves any doubt that a block is spam. */
    public static boolean mayBeStory(double score) {
        return score < CERTAIN;
    }
}
