package org.parasift.train.internal.solver;

/**
 * One-vs-rest classification with L2 regularization, as in LibLinear.
 *
 * @param svm whether the loss is that of an SVM rather than the logistic loss
 * @param cost the inverse regularization strength
 * @param eps the stopping tolerance
 * @param balanced whether to weight rows in inverse proportion to the frequency of their label
 */
public record LibLinearProblem(boolean svm, double cost, double eps, boolean balanced) {
    /** Returns weights whose scores are log-odds. */
    public LinearFit solve(FeatureMatrix rows, long seed) {
        return svm ? new PlattScaledTrainer(this, rows, seed).train() : margins(rows, new SolverMatrix(rows), seed);
    }

    /** Returns weights whose scores are raw margins. {@code packed} holds the features of the rows. */
    public LinearFit margins(FeatureMatrix rows, SolverMatrix packed, long seed) {
        return new OneVsRest(rows, packed, this, seed)
                .solve()
                .map(OneVsRest.Solved::fit)
                .orElseGet(() -> LibLinearTrainer.train(this, rows, seed));
    }
}
