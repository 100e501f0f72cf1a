package org.parasift.train.internal.metrics;

/** The metrics of a set of predictions. Time grows with rows times labels, and memory with rows plus labels. */
public final class Metrics {
    /** The on-topic recall at which spam recall is reported. */
    static final double KEEP = 0.995;

    public final PredictionTable rows;
    public final LabelCounts counts;
    public final AveragePrecision averagePrecision;
    final CalibrationError calibration;
    final Proportions proportions;

    public Metrics(PredictionTable rows) {
        this.rows = rows;
        this.counts = LabelCounts.of(rows);
        this.averagePrecision = new AveragePrecision(rows, counts);
        this.calibration = new CalibrationError(rows);
        this.proportions = new Proportions(rows);
    }

    public double calibrationError() {
        return calibration.value();
    }

    /** Returns the on-topic recall, or 1 unless spam is one of two labels. */
    public double kept() {
        return rows.spam < 0 ? 1 : counts.kept(rows.spam);
    }

    /** Returns the spam recall at 99.5% on-topic recall, or 0 unless spam is one of two labels. */
    public double recallAtKept() {
        return rows.spam < 0 ? 0 : AveragePrecision.spamRanking(rows).curve().recallLosing(allowedLosses(counts));
    }

    /** Returns how many of the counted on-topic rows may be lost at an on-topic recall of {@link #KEEP}. */
    double allowedLosses(LabelCounts counted) {
        return counted.support(1 - rows.spam) * (1 - KEEP);
    }

    /** Returns the mean squared error of the probabilities, over rows and labels. */
    public double brier() {
        double sum = 0;
        for (int row = 0; row < rows.rows; row++) {
            sum += squaredError(row);
        }
        return rows.rows == 0 ? 0 : sum / rows.rows / rows.labels.size();
    }

    private double squaredError(int row) {
        int labels = rows.labels.size();
        double sum = 0;
        for (int label = 0; label < labels; label++) {
            double error = rows.probability(row, label) - (label == rows.truth[row] ? 1 : 0);
            sum += error * error;
        }
        return sum;
    }
}
