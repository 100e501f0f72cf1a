package org.parasift.train.internal.solver;

/** Solves a {@link LibLinearProblem} with {@link OneVsRest}, or with LibLinear itself if that does not converge. */
public final class LibLinearSolver {
    private LibLinearSolver() {}

    /** Returns weights whose scores are log-odds. */
    public static LinearFit solve(LibLinearProblem problem, FeatureMatrix rows, long seed) {
        return problem.svm()
                ? new PlattScaledTrainer(problem, rows, seed).train()
                : margins(problem, rows, new SolverMatrix(rows), seed);
    }

    /** Returns weights whose scores are raw margins. {@code packed} holds the features of the rows. */
    public static LinearFit margins(LibLinearProblem problem, FeatureMatrix rows, SolverMatrix packed, long seed) {
        return new OneVsRest(rows, packed, problem, seed)
                .solve()
                .map(OneVsRest.Solved::fit)
                .orElseGet(() -> LibLinearTrainer.train(problem, rows, seed));
    }
}
