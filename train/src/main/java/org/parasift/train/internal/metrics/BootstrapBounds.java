package org.parasift.train.internal.metrics;

import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Intervals from the percentiles of a {@link Bootstrap}. Their values do not depend on which others are asked for. */
public final class BootstrapBounds implements Bounds {
    private static final int ROUNDS = 1000;

    // The positions of the metrics in a round. The F1 of each label follows them.
    private static final int ACCURACY = 0;
    private static final int MACRO_F1 = 1;
    private static final int KEPT = 2;
    private static final int AVERAGE_PRECISION = 3;
    private static final int CALIBRATION_ERROR = 4;
    private static final int RECALL_AT_KEPT = 5;
    private static final int FIRST_F1 = 6;

    private final Bootstrap bootstrap;

    /** @param ofProbabilities whether to include the metrics that depend on probabilities, which take most of the time */
    public BootstrapBounds(Metrics metrics, boolean ofProbabilities, long seed) {
        PredictionTable rows = metrics.rows;
        Function<double[], LabelCounts> counts = LabelCounts.weighted(rows);
        Round round = ofProbabilities ? ofProbabilities(metrics) : (_, _, _) -> {};
        bootstrap = new Bootstrap(rows.articles, ROUNDS, seed, weight -> {
            LabelCounts drawn = counts.apply(weight);
            double[] values = ofCounts(metrics, drawn);
            round.complete(values, weight, drawn);
            return values;
        });
    }

    private interface Round {
        /** Adds metrics to the values of a round, given its article weights and their counts. */
        void complete(double[] values, double[] weight, LabelCounts drawn);
    }

    private static double[] ofCounts(Metrics metrics, LabelCounts drawn) {
        int labels = metrics.rows.labels.size();
        double[] values = new double[FIRST_F1 + labels];
        values[ACCURACY] = drawn.accuracy();
        values[MACRO_F1] = drawn.macroF1();
        values[KEPT] = metrics.rows.spam < 0 ? 1 : drawn.kept(metrics.rows.spam);
        for (int label = 0; label < labels; label++) {
            // A round that misses a rare label says nothing about its F1.
            values[FIRST_F1 + label] = (drawn.occurs(label) ? drawn : metrics.counts).f1(label);
        }
        return values;
    }

    private static Round ofProbabilities(Metrics metrics) {
        ToDoubleFunction<double[]> calibrationError = metrics.calibration.weighted();
        if (metrics.rows.spam < 0) {
            ToDoubleFunction<double[]> averagePrecision = AveragePrecision.weighted(metrics.rows);
            return (values, weight, _) -> {
                values[CALIBRATION_ERROR] = calibrationError.applyAsDouble(weight);
                values[AVERAGE_PRECISION] = averagePrecision.applyAsDouble(weight);
            };
        }
        Function<double[], Curve> curves =
                AveragePrecision.spamRanking(metrics.rows).weighted();
        return (values, weight, drawn) -> {
            Curve curve = curves.apply(weight);
            values[CALIBRATION_ERROR] = calibrationError.applyAsDouble(weight);
            values[AVERAGE_PRECISION] = drawn.support(metrics.rows.spam) == 0 ? 0 : curve.averagePrecision();
            values[RECALL_AT_KEPT] = curve.recallLosing(metrics.allowedLosses(drawn));
        };
    }

    @Override
    public Range accuracy() {
        return bootstrap.range(ACCURACY);
    }

    @Override
    public Range macroF1() {
        return bootstrap.range(MACRO_F1);
    }

    @Override
    public Range f1(int label) {
        return bootstrap.range(FIRST_F1 + label);
    }

    @Override
    public Range kept() {
        return bootstrap.range(KEPT);
    }

    @Override
    public Range averagePrecision() {
        return bootstrap.range(AVERAGE_PRECISION);
    }

    @Override
    public Range calibrationError() {
        return bootstrap.range(CALIBRATION_ERROR);
    }

    @Override
    public Range recallAtKept() {
        return bootstrap.range(RECALL_AT_KEPT);
    }
}
