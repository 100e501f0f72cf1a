package org.parasift.classify;

import org.parasift.classify.internal.tree.TreeNodes;

/**
 * Raises one score of a paragraph if its neighbours score high too: prose of another story often has several paragraphs,
 * each of which alone would stay below the threshold. Of every run of at most {@value #LONGEST} neighbouring paragraphs that
 * holds the paragraph, the least score is taken, and {@code step} added for each paragraph but one; the greatest of these
 * replaces the score if it is higher.
 *
 * @param output the number of the score
 * @param step what each further paragraph of a run adds to a score, 0 to 1024; rounded as the trees' values are, so that
 *     reasons add up exactly
 */
public record RunSmoothing(int output, double step) {
    /** Paragraphs of the longest run. */
    private static final int LONGEST = 4;

    public RunSmoothing {
        if (output < 0 || !(step >= 0)) {
            throw new IllegalArgumentException("score " + output + ", step " + step + " (expected 0 or more)");
        }
        step = TreeNodes.rounded(step);
    }

    /**
     * What is added to the score of paragraph {@code p}.
     *
     * @param scores of paragraphs in a row, {@code outputs} each
     * @param p its place among them
     * @param count of the paragraphs
     */
    double gain(double[] scores, int outputs, int p, int count) {
        double own = scores[p * outputs + output];
        double best = own;
        double leastBefore = own;
        for (int from = p; from >= Math.max(0, p - LONGEST + 1); from--) {
            leastBefore = Math.min(leastBefore, scores[from * outputs + output]);
            double least = leastBefore;
            for (int to = p; to < Math.min(count, from + LONGEST); to++) {
                least = Math.min(least, scores[to * outputs + output]);
                best = Math.max(best, least + (to - from) * step);
            }
        }
        return best - own;
    }
}
