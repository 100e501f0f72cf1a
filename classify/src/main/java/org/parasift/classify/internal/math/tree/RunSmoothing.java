package org.parasift.classify.internal.math.tree;

/**
 * Raises a paragraph's score if its neighbours also score highly. Text from an unrelated article often spans several
 * paragraphs, none of which would reach the threshold alone.
 *
 * <p>Each run of up to four consecutive paragraphs scores its minimum plus {@code step} per additional paragraph. A
 * paragraph receives the highest score of any run that contains it.
 *
 * @param output the index of the score to smooth
 * @param step the bonus per additional paragraph, from 0 to 1024; rounded like tree values so that contributions sum
 *     exactly
 */
public record RunSmoothing(int output, double step) {
    /**
     * Creates the smoothing.
     *
     * @param output the index of the score to smooth
     * @param step the bonus per additional paragraph
     */
    public RunSmoothing {
        if (output < 0 || !(step >= 0)) {
            throw new IllegalArgumentException("score " + output + ", step " + step + " (expected 0 or more)");
        }
        step = TreeNodes.rounded(step);
    }
}
