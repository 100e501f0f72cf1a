package org.parasift.train.internal.metrics;

/**
 * Intervals from the normal approximation, for {@linkplain Jackknife#suits large data}. Proportions get Wilson's
 * interval, and the other metrics that of the {@link Jackknife}. Both allow for the correlation within articles.
 */
public final class NormalBounds implements Bounds {
    private final Metrics metrics;

    public NormalBounds(Metrics metrics) {
        this.metrics = metrics;
    }

    @Override
    public Range accuracy() {
        return metrics.proportions.accuracy.wilson();
    }

    @Override
    public Range macroF1() {
        return jackknife(metrics.counts.macroF1(), metrics.counts.macroF1Effects(metrics.rows));
    }

    @Override
    public Range f1(int label) {
        return metrics.proportions.jaccard[label].wilson().jaccardToF1();
    }

    @Override
    public Range kept() {
        return metrics.proportions.kept.wilson();
    }

    @Override
    public Range averagePrecision() {
        return jackknife(metrics.averagePrecision.value(), metrics.averagePrecision.effects());
    }

    @Override
    public Range calibrationError() {
        return jackknife(metrics.calibration.value(), metrics.calibration.effects());
    }

    /**
     * The threshold is a quantile, for which the jackknife fails. Its error is read off the curve at the bounds of the
     * number of lost rows (Woodruff, 1952), and combined with the error of the recall at a fixed threshold.
     */
    @Override
    public Range recallAtKept() {
        Ranking ranking = AveragePrecision.spamRanking(metrics.rows);
        double allowed = metrics.allowedLosses(metrics.counts);
        double margin = Range.Z
                * Math.sqrt(allowed * Math.max(1, ranking.lossesBeyond(allowed).designEffect()));
        Proportion recall = ranking.recallLosing(allowed);
        double value = recall.value();
        double strict = ranking.curve().recallLosing(allowed - margin);
        double lenient = ranking.curve().recallLosing(allowed + margin);
        return new Range(
                        value
                                - StrictMath.hypot(
                                        value - strict, value - recall.wilson().low()),
                        value
                                + StrictMath.hypot(
                                        lenient - value, recall.wilson().high() - value))
                .clamped();
    }

    private Range jackknife(double value, double[] effects) {
        return Jackknife.interval(metrics.rows, value, effects).clamped();
    }
}
