package org.parasift.train.internal.solver;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Linear support vector machines for several outputs, each fitted on all rows and once without each fold. All of them read the
 * same matrix. They are solved in blocks of {@value SvmBlock#LANES}, on all cores, and the result does not depend on their number.
 *
 * @param positives the rows on the positive side, by output
 * @param foldOfRow the fold that holds out each row, or {@link #NO_FOLD} for a row that always trains
 * @param offsets a constant that is part of each row's margin, or null for none
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record SvmProblem(
        LibLinearProblem settings,
        FeatureMatrix rows,
        List<BitSet> positives,
        int[] foldOfRow,
        int folds,
        float @Nullable [] offsets,
        long seed) {

    public static final int NO_FOLD = -1;

    /** Receives the solutions, from several threads. */
    @FunctionalInterface
    public interface Solutions {
        /**
         * Takes the weights of one output by column, followed by the bias.
         *
         * @param fold the fold that was held out, or {@link #NO_FOLD} for the fit on all rows
         */
        void accept(int fold, int output, float[] weights);
    }

    /** Separates each of the matrix's labels from the rest. Two labels have one output, which is positive for the second. */
    public static SvmProblem ofLabels(
            LibLinearProblem settings, FeatureMatrix rows, int[] foldOfRow, int folds, long seed) {
        List<BitSet> positives =
                Stream.generate(BitSet::new).limit(rows.labels().size()).toList();
        for (int row = 0; row < rows.size(); row++) {
            positives.get(rows.label()[row]).set(row);
        }
        List<BitSet> outputs = positives.size() == 2 ? positives.subList(1, 2) : positives;
        return new SvmProblem(settings, rows, outputs, foldOfRow, folds, null, seed);
    }

    /** Returns a copy in which the weights only correct given margins. */
    public SvmProblem withOffsets(float[] margins) {
        return new SvmProblem(settings, rows, positives, foldOfRow, folds, margins, seed);
    }

    public int outputs() {
        return positives.size();
    }

    /**
     * Solves all problems.
     *
     * @param wantsFolds whether {@code solutions} also receives the weights of the folds
     * @param progress receives the number of finished outputs, on the calling thread; it may throw to end the run
     * @return by row and output, the margin under the fit without the row's fold; 0 for a row without a fold
     */
    public float[][] solve(boolean wantsFolds, Solutions solutions, IntConsumer progress) {
        float[][] heldOut = new float[rows.size()][outputs()];
        float[] squares = squaredLengths();
        int blocks = Math.ceilDiv(outputs() * (folds + 1), SvmBlock.LANES);
        AtomicInteger next = new AtomicInteger();
        Thread caller = Thread.currentThread();
        // The workers share one queue, so the caller has work, and reports progress, until the last blocks.
        IntStream.range(0, Runtime.getRuntime().availableProcessors())
                .parallel()
                .forEach(_ -> {
                    try {
                        for (int index = next.getAndIncrement(); index < blocks; index = next.getAndIncrement()) {
                            if (Thread.currentThread().equals(caller)) {
                                progress.accept(index * SvmBlock.LANES / (folds + 1));
                            }
                            SvmBlock block = new SvmBlock(this, index * SvmBlock.LANES, squares);
                            block.solve();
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
    private float[] squaredLengths() {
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
