package org.parasift.classify.internal.legacy;

import org.parasift.classify.internal.math.tree.RunSmoothing;

/** Computes the effect of {@link RunSmoothing}. */
public final class RunGains {
    private static final int MAX_RUN_LENGTH = 4;

    private RunGains() {}

    /** Returns the increase for paragraph {@code p} of {@code count}, which have {@code outputs} scores each. */
    public static double gain(RunSmoothing smoothing, double[] scores, int outputs, int p, int count) {
        int output = smoothing.output();
        double own = scores[p * outputs + output];
        double best = own;
        double leastBefore = own;
        for (int from = p; from >= Math.max(0, p - MAX_RUN_LENGTH + 1); from--) {
            leastBefore = Math.min(leastBefore, scores[from * outputs + output]);
            double least = leastBefore;
            for (int to = p; to < Math.min(count, from + MAX_RUN_LENGTH); to++) {
                least = Math.min(least, scores[to * outputs + output]);
                best = Math.max(best, least + (to - from) * smoothing.step());
            }
        }
        return best - own;
    }
}
