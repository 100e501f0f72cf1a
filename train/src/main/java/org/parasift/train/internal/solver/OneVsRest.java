package org.parasift.train.internal.solver;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.Link;

/**
 * Solves LibLinear's one-vs-rest problems with a {@link DualSolver} per label, or a single one for the second of two labels. The
 * problems are independent and run in parallel, so the result does not depend on the number of cores.
 */
final class OneVsRest {
    private final FeatureMatrix rows;
    private final SolverMatrix packed;
    private final LibLinearProblem spec;
    private final long seed;

    OneVsRest(FeatureMatrix rows, LibLinearProblem spec, long seed) {
        this(rows, new SolverMatrix(rows), spec, seed);
    }

    /** Takes the features in packed form, which matrices that differ only in their labels can share. */
    OneVsRest(FeatureMatrix rows, SolverMatrix packed, LibLinearProblem spec, long seed) {
        this.rows = rows;
        this.spec = spec;
        this.seed = seed;
        this.packed = packed;
    }

    /** The solutions, one for each problem. */
    final class Solved {
        private final DualSolver[] solvers;

        private Solved(DualSolver[] solvers) {
            this.solvers = solvers;
        }

        /** Solves the problems without some rows, starting from this solution, which is faster than from zero. */
        Optional<Solved> without(IntPredicate left) {
            return solve(left, problem -> solvers[problem].dual.clone());
        }

        /** Returns a row's scores for all labels. Columns unique to a held-out row have no weight. */
        double[] scores(int row) {
            double[] margins = Arrays.stream(solvers)
                    .mapToDouble(solver -> solver.margin(row))
                    .toArray();
            return margins.length == 1 ? new double[] {-margins[0], margins[0]} : margins;
        }

        /** The fitted model, whose scores are margins. */
        LinearFit fit() {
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

    /** Solves all problems; empty if one does not converge in {@link DualSolver#MAX_PASSES} passes. */
    Optional<Solved> solve() {
        return solve(row -> false, problem -> new double[rows.size()]);
    }

    private Optional<Solved> solve(IntPredicate left, IntFunction<double[]> start) {
        int problems = rows.labels().size() == 2 ? 1 : rows.labels().size();
        DualSolver[] converged = IntStream.range(0, problems)
                .parallel()
                .mapToObj(problem -> solver(problem, left, start.apply(problem)))
                .filter(DualSolver::solve)
                .toArray(DualSolver[]::new);
        return converged.length == problems ? Optional.of(new Solved(converged)) : Optional.empty();
    }

    private DualSolver solver(int problem, IntPredicate left, double[] start) {
        double[] balance = spec.balanced() ? rows.balance() : new double[0];
        boolean[] positive = new boolean[rows.size()];
        double[] cost = new double[rows.size()];
        for (int r = 0; r < cost.length; r++) {
            positive[r] = rows.label()[r] == (rows.labels().size() == 2 ? 1 : problem);
            // As in LibLinear: with two labels both are weighted; with more, only the positive one is.
            boolean weighed = spec.balanced() && (positive[r] || rows.labels().size() == 2);
            cost[r] = left.test(r) ? 0 : spec.cost() * packed.weight(r) * (weighed ? balance[rows.label()[r]] : 1);
        }
        return new DualSolver(packed, spec, positive, cost, start, seed);
    }
}
