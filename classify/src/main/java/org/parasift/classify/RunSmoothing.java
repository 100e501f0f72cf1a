package org.parasift.classify;

import org.parasift.classify.internal.tree.TreeNodes;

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
    private static final int MAX_RUN_LENGTH = 4;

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

    /** Returns the increase for paragraph {@code p} of {@code count}, which have {@code outputs} scores each. */
    double gain(double[] scores, int outputs, int p, int count) {
        double own = scores[p * outputs + output];
        double best = own;
        double leastBefore = own;
        for (int from = p; from >= Math.max(0, p - MAX_RUN_LENGTH + 1); from--) {
            leastBefore = Math.min(leastBefore, scores[from * outputs + output]);
            double least = leastBefore;
            for (int to = p; to < Math.min(count, from + MAX_RUN_LENGTH); to++) {
                least = Math.min(least, scores[to * outputs + output]);
                best = Math.max(best, least + (to - from) * step);
            }
        }
        return best - own;
    }
}
