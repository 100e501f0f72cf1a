package org.parasift.train.internal.solver;

import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Linear support vector machines for several outputs, each fitted on all rows and once without each fold. All of them read the
 * same matrix. {@code SvmSolver} solves them.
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
}
