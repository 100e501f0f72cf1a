package org.parasift.train.internal.fit;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.solver.FeatureMatrix;
import org.parasift.train.internal.solver.LinearFit;

/** Fits L2-regularized logistic regression without an intercept to weighted sparse rows. Owned by one thread. */
public final class TwoClassRegression {
    /**
     * The solver always fits an intercept, as the weight of a constant 1. Scaling all other values up by this factor, and
     * the cost down by its square, leaves their solution unchanged and shrinks the intercept to nearly 0.
     */
    private static final float SCALE = 1024;

    private static final double TOLERANCE = 0.01;

    private final List<FeatureMatrix.Row> rows = new ArrayList<>();
    private final int columns;

    /** Creates an empty problem with the given number of features. */
    public TwoClassRegression(int columns) {
        this.columns = columns;
    }

    /**
     * Adds a row of distinct features and their values, with its loss scaled by {@code weight}. The arrays are not
     * copied.
     */
    public void add(int[] columns, float[] values, boolean positive, double weight) {
        rows.add(new FeatureMatrix.Row(columns, values, positive ? 1 : 0, (float) weight));
    }

    /**
     * Returns one weight per feature; a row's dot product with them is its log-odds of being positive.
     *
     * @param cost the inverse regularization strength, LibLinear's C
     */
    public double[] fit(double cost, long seed) {
        TrainerSpec spec =
                new TrainerSpec.LibLinear(TrainerSpec.LibLinear.Loss.LOGISTIC, cost / SCALE / SCALE, TOLERANCE, false);
        FeatureMatrix matrix = FeatureMatrix.of(List.of("negative", "positive"), rows, columns);
        for (int i = 0; i < matrix.value().length; i++) {
            matrix.value()[i] *= SCALE;
        }
        LinearFit fit = LinearTrainer.train(spec, matrix, seed);
        return IntStream.range(0, columns)
                .mapToDouble(column -> fit.weight(column, 1) * SCALE)
                .toArray();
    }
}
