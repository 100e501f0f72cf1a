package org.parasift.train.fit;

import java.util.Optional;
import java.util.stream.IntStream;
import org.parasift.classify.Link;

/**
 * Solves LibLinear's one-vs-rest problems with a {@link DualSolver} per label, or a single one for the second of two labels. The
 * problems are independent and run in parallel, so the result does not depend on the number of cores.
 */
final class OneVsRest {
    private final FeatureMatrix rows;
    private final SolverMatrix packed;
    private final TrainerSpec.LibLinear spec;
    private final long seed;
    private final double[] squares;
    private final double[] ownSquares;

    OneVsRest(FeatureMatrix rows, TrainerSpec.LibLinear spec, long seed) {
        this.rows = rows;
        this.spec = spec;
        this.seed = seed;
        this.packed = new SolverMatrix(rows);
        this.squares = new double[rows.size()];
        this.ownSquares = new double[rows.size()];
        for (int r = 0; r < squares.length; r++) {
            ownSquares[r] = packed.ownSquares(r);
            squares[r] = packed.sharedSquares(r) + ownSquares[r] + 1;
        }
    }

    /** The solutions, one for each problem. */
    final class Solved {
        private final DualSolver[] solvers;

        private Solved(DualSolver[] solvers) {
            this.solvers = solvers;
        }

        /** Solves the problems without some rows, starting from this solution, which is faster than from zero. */
        Optional<Solved> without(boolean[] left) {
            return solve(left, Optional.of(this));
        }

        /** Returns a row's scores for all labels. Columns unique to a held-out row have no weight. */
        double[] scores(int row) {
            double[] scores = new double[rows.labels.size()];
            for (int p = 0; p < solvers.length; p++) {
                DualSolver solver = solvers[p];
                double own = solver.dual[row] * ownSquares[row];
                double score = packed.dot(row, solver.weights) + solver.bias();
                scores[solvers.length == 1 ? 1 : p] = score + (positive(p, row) ? own : -own);
            }
            if (solvers.length == 1) {
                scores[0] = -scores[1];
            }
            return scores;
        }

        /** The fitted model, whose scores are margins. */
        LinearFit fit() {
            int labels = rows.labels.size();
            int columns = rows.columns();
            double[] weights = new double[Math.multiplyExact(columns + 1, labels)];
            for (int p = 0; p < solvers.length; p++) {
                double[] shared = solvers[p].weights;
                double[] own = solvers[p].groupWeights();
                int label = solvers.length == 1 ? 1 : p;
                for (int c = 0; c < columns; c++) {
                    weights[c * labels + label] = packed.weight(c, shared, own);
                }
                weights[columns * labels + label] = solvers[p].bias();
            }
            if (solvers.length == 1) {
                for (int i = 0; i < weights.length; i += 2) {
                    weights[i] = -weights[i + 1];
                }
            }
            return new LinearFit(
                    Link.ONE_VS_REST, labels, columns, (column, label) -> weights[column * labels + label]);
        }
    }

    /** Solves all problems; empty if one does not converge in {@link DualSolver#MAX_PASSES} passes. */
    Optional<Solved> solve() {
        return solve(new boolean[rows.size()], Optional.empty());
    }

    private Optional<Solved> solve(boolean[] left, Optional<Solved> from) {
        DualSolver[] solvers = new DualSolver[rows.labels.size() == 2 ? 1 : rows.labels.size()];
        int solved = IntStream.range(0, solvers.length)
                .parallel()
                .map(p -> {
                    double[] start =
                            from.isPresent() ? from.get().solvers[p].dual.clone() : new double[rows.size()];
                    solvers[p] = solver(p, left, start);
                    return solvers[p].solve() ? 1 : 0;
                })
                .sum();
        return solved == solvers.length ? Optional.of(new Solved(solvers)) : Optional.empty();
    }

    private DualSolver solver(int problem, boolean[] left, double[] start) {
        double[] balance = spec.balanced() ? rows.balance() : new double[0];
        boolean[] positive = new boolean[rows.size()];
        double[] cost = new double[rows.size()];
        for (int r = 0; r < cost.length; r++) {
            positive[r] = positive(problem, r);
            // As in LibLinear: with two labels both are weighted; with more, only the positive one is.
            boolean weighed = spec.balanced() && (positive[r] || rows.labels.size() == 2);
            cost[r] = left[r] ? 0 : spec.cost() * packed.weight(r) * (weighed ? balance[rows.label[r]] : 1);
        }
        return new DualSolver(packed, squares, ownSquares, spec, positive, cost, start, seed);
    }

    private boolean positive(int problem, int row) {
        return rows.label[row] == (rows.labels.size() == 2 ? 1 : problem);
    }
}
