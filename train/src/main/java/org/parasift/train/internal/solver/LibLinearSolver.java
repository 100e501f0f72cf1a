package org.parasift.train.internal.solver;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Solves a {@link LibLinearProblem} for the labels of a matrix: an SVM as an {@link SvmProblem}, and logistic regression with {@link
 * OneVsRest}, or with LibLinear itself if that does not converge.
 */
public final class LibLinearSolver {

    private static final int FOLDS = 5;

    private LibLinearSolver() {}

    /** Returns weights whose scores give probabilities. */
    public static LinearFit solve(LibLinearProblem problem, FeatureMatrix rows, long seed) {
        return problem.svm() ? svm(problem, rows, seed) : logistic(problem, rows, new SolverMatrix(rows), seed);
    }

    /** Solves a logistic regression. {@code packed} holds the features of the rows. */
    public static LinearFit logistic(LibLinearProblem problem, FeatureMatrix rows, SolverMatrix packed, long seed) {
        return OneVsRest.solve(rows, packed, problem, seed)
                .orElseGet(() -> LibLinearTrainer.train(problem, rows, seed));
    }

    private static LinearFit svm(LibLinearProblem settings, FeatureMatrix rows, long seed) {
        SvmProblem problem = SvmProblem.ofLabels(settings, rows, folds(rows), FOLDS, seed);
        float[][] weights = new float[problem.outputs()][];
        float[][] heldOut = SvmSolver.solve(problem, false, (_, output, own) -> weights[output] = own, _ -> {});
        return MarginScaling.fit(heldOut, rows, IntStream.range(0, rows.size()).toArray())
                .applyTo(weights);
    }

    /** Deals articles to the folds in turn, stratified by their first label. With fewer articles than folds, it deals rows. */
    private static int[] folds(FeatureMatrix rows) {
        boolean byArticle = Arrays.stream(rows.group()).distinct().count() >= FOLDS;
        int[] next = IntStream.range(0, rows.labels().size()).toArray();
        int[] fold = new int[rows.size()];
        for (int r = 0; r < fold.length; r++) {
            boolean continues = byArticle && r > 0 && rows.group()[r] == rows.group()[r - 1];
            fold[r] = continues ? fold[r - 1] : next[rows.label()[r]]++ % FOLDS;
        }
        return fold;
    }
}
