package org.parasift.train.internal.solver;

/** Receives the solutions of an {@link SvmProblem}, from several threads. */
@FunctionalInterface
public interface SvmSolutions {
    /**
     * Takes the weights of one output by column, followed by the bias.
     *
     * @param fold the fold that was held out, or {@link SvmProblem#NO_FOLD} for the fit on all rows
     */
    void accept(int fold, int output, float[] weights);
}
