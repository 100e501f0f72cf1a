package org.parasift.train.internal.solver;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Solves an {@link SvmProblem} in {@linkplain SvmBlock blocks}, on all cores. The result does not depend on their number. */
public final class SvmSolver {

    private SvmSolver() {}

    /**
     * Solves all problems.
     *
     * @param wantsFolds whether {@code solutions} also receives the weights of the folds
     * @param progress receives the number of finished outputs, on the calling thread and at each of its passes; it may throw to end the run
     * @return by row and output, the margin under the fit without the row's fold; 0 for a row without a fold
     */
    public static float[][] solve(
            SvmProblem problem, boolean wantsFolds, SvmSolutions solutions, IntConsumer progress) {
        FeatureMatrix rows = problem.rows();
        int folds = problem.folds();
        float[][] heldOut = new float[rows.size()][problem.outputs()];
        float[] squares = squaredLengths(rows);
        int blocks = Math.ceilDiv(problem.outputs() * (folds + 1), SvmBlock.LANES);
        AtomicInteger next = new AtomicInteger();
        Thread caller = Thread.currentThread();
        // The workers share one queue, so the caller has work, and reports progress, until the last blocks.
        IntStream.range(0, Runtime.getRuntime().availableProcessors())
                .parallel()
                .forEach(_ -> {
                    try {
                        for (int index = next.getAndIncrement(); index < blocks; index = next.getAndIncrement()) {
                            int done = index * SvmBlock.LANES / (folds + 1);
                            SvmBlock block = new SvmBlock(problem, index * SvmBlock.LANES, squares);
                            block.solve(Thread.currentThread().equals(caller) ? () -> progress.accept(done) : () -> {});

                            block.writeHeldOut(heldOut);
                            block.publish(wantsFolds, solutions);
                        }
                    } finally {
                        next.set(blocks); // after a failure, the other workers stop too
                    }
                });
        return heldOut;
    }

    /** Returns the squared length of each row, with 1 for the bias. */
    private static float[] squaredLengths(FeatureMatrix rows) {
        float[] squares = new float[rows.size()];
        Arrays.fill(squares, 1);
        for (int row = 0; row < squares.length; row++) {
            for (int i = rows.start()[row]; i < rows.start()[row + 1]; i++) {
                squares[row] += rows.value()[i] * rows.value()[i];
            }
        }
        return squares;
    }
}
