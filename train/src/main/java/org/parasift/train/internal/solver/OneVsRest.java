package org.parasift.train.internal.solver;

import java.util.Optional;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.Link;

/**
 * Solves LibLinear's one-vs-rest logistic regressions with a {@link DualSolver} per label, or a single one for the second of two
 * labels. The problems are independent and run in parallel, so the result does not depend on the number of cores.
 */
final class OneVsRest {

    private OneVsRest() {}

    /**
     * Solves all problems.
     *
     * @param packed the features of the rows, which matrices that differ only in their labels can share
     * @return empty if one does not converge in {@link DualSolver#MAX_PASSES} passes
     */
    static Optional<LinearFit> solve(FeatureMatrix rows, SolverMatrix packed, LibLinearProblem spec, long seed) {
        int problems = rows.labels().size() == 2 ? 1 : rows.labels().size();
        DualSolver[] converged = IntStream.range(0, problems)
                .parallel()
                .mapToObj(problem -> solver(rows, packed, spec, problem, seed))
                .filter(DualSolver::solve)
                .toArray(DualSolver[]::new);
        return converged.length == problems ? Optional.of(fit(rows, packed, converged)) : Optional.empty();
    }

    private static DualSolver solver(
            FeatureMatrix rows, SolverMatrix packed, LibLinearProblem spec, int problem, long seed) {
        double[] balance = spec.balanced() ? rows.balance() : new double[0];
        boolean[] positive = new boolean[rows.size()];
        double[] cost = new double[rows.size()];
        for (int r = 0; r < cost.length; r++) {
            positive[r] = rows.label()[r] == (rows.labels().size() == 2 ? 1 : problem);
            // As in LibLinear: with two labels both are weighted; with more, only the positive one is.
            boolean weighed = spec.balanced() && (positive[r] || rows.labels().size() == 2);
            cost[r] = spec.cost() * packed.weight(r) * (weighed ? balance[rows.label()[r]] : 1);
        }
        return new DualSolver(packed, spec.eps(), positive, cost, seed);
    }

    private static LinearFit fit(FeatureMatrix rows, SolverMatrix packed, DualSolver[] solvers) {
        int problems = solvers.length;
        double[] weights = new double[Math.multiplyExact(rows.columns() + 1, problems)];
        for (int p = 0; p < problems; p++) {
            double[] solution = solvers[p].solution();
            for (int c = 0; c <= rows.columns(); c++) {
                weights[c * problems + p] = solution[packed.column(c)];
            }
        }
        LinearFit.Table table = problems == 1
                ? (column, label) -> label == 0 ? -weights[column] : weights[column]
                : (column, label) -> weights[column * problems + label];
        return new LinearFit(Link.ONE_VS_REST, rows.labels().size(), rows.columns(), table);
    }
}
