package org.parasift.train.fit;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Fits L2-regularized logistic regression without an intercept to weighted sparse rows. Owned by one thread. */
public final class TwoClassRegression {
    /**
     * The solver always fits an intercept, as the weight of a constant 1. Scaling all other values up by this factor, and
     * the cost down by its square, leaves their solution unchanged and shrinks the intercept to nearly 0.
     */
    private static final float SCALE = 1024;

    private static final double TOLERANCE = 0.01;

    @SuppressWarnings("ArrayRecordComponent") // Rows are never compared.
    private record Row(int[] columns, float[] values, boolean positive, float weight) {}

    private final List<Row> rows = new ArrayList<>();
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
        rows.add(new Row(columns, values, positive, (float) weight));
    }

    /**
     * Returns one weight per feature; a row's dot product with them is its log-odds of being positive.
     *
     * @param cost the inverse regularization strength, LibLinear's C
     */
    public double[] fit(double cost, long seed) {
        TrainerSpec spec =
                new TrainerSpec.LibLinear(TrainerSpec.LibLinear.Loss.LOGISTIC, cost / SCALE / SCALE, TOLERANCE, false);
        double[] byLabel = LinearTrainer.train(spec, matrix(), seed).weights;
        return IntStream.range(0, columns)
                .mapToDouble(column -> byLabel[2 * column + 1] * SCALE)
                .toArray();
    }

    private FeatureMatrix matrix() {
        int[] start = new int[rows.size() + 1];
        for (int r = 0; r < rows.size(); r++) {
            start[r + 1] = start[r] + rows.get(r).columns.length;
        }
        int[] label = new int[rows.size()];
        float[] weight = new float[rows.size()];
        int[] column = new int[start[rows.size()]];
        float[] value = new float[column.length];
        for (int r = 0; r < rows.size(); r++) {
            Row row = rows.get(r);
            label[r] = row.positive ? 1 : 0;
            weight[r] = row.weight;
            for (int i = 0; i < row.columns.length; i++) {
                column[start[r] + i] = row.columns[i];
                value[start[r] + i] = row.values[i] * SCALE;
            }
        }
        int[] group = IntStream.range(0, rows.size()).toArray();
        long[] keys = LongStream.range(0, columns).toArray();
        return new FeatureMatrix(List.of("negative", "positive"), label, group, start, column, value, keys, weight);
    }
}
