package org.parasift.train.internal.metrics;

import java.util.function.ToDoubleFunction;

/** The expected calibration error over ten bins of equal width, for spam or else for the predicted label. */
final class CalibrationError {
    private static final int BINS = 10;

    private final PredictionTable rows;

    /** The bin of each row, and its probability minus its outcome of 0 or 1. */
    private final int[] bin;

    private final double[] excess;
    private final double[] excessOfBin = new double[BINS];

    CalibrationError(PredictionTable rows) {
        this.rows = rows;
        bin = new int[rows.rows];
        excess = new double[rows.rows];
        for (int row = 0; row < rows.rows; row++) {
            add(row);
        }
    }

    private void add(int row) {
        int label = rows.spam >= 0 ? rows.spam : rows.given[row];
        double probability = rows.probability(row, label);
        bin[row] = Math.min(BINS - 1, (int) (probability * BINS));
        excess[row] = probability - (rows.truth[row] == label ? 1 : 0);
        excessOfBin[bin[row]] += excess[row];
    }

    double value() {
        return of(excessOfBin, rows.rows);
    }

    /** Returns the error as a thread-safe function of a weight per article. */
    ToDoubleFunction<double[]> weighted() {
        Tally excesses = new Tally(rows, BINS, bin, excess);
        Tally all = new Tally(rows, 1, new int[rows.rows]);
        return weight -> of(excesses.totals(weight), all.totals(weight)[0]);
    }

    /** Returns by how much each row raises the error, for the {@link Jackknife}. */
    double[] effects() {
        double error = value();
        double[] effects = new double[rows.rows];
        for (int row = 0; row < rows.rows; row++) {
            double own = excessOfBin[bin[row]];
            effects[row] = (Math.abs(own) - Math.abs(own - excess[row]) - error) / Math.max(1, rows.rows - 1);
        }
        return effects;
    }

    private static double of(double[] excessOfBin, double rows) {
        double sum = 0;
        for (double one : excessOfBin) {
            sum += Math.abs(one);
        }
        return rows == 0 ? 0 : sum / rows;
    }
}
