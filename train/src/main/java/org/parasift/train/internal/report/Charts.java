package org.parasift.train.internal.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.eval.Chances;
import org.parasift.train.internal.html.Plot;
import org.parasift.train.internal.metrics.Binomial;

/** Draws the charts of the training report. */
final class Charts {
    private static final int BARS = 20;
    private static final long SEED = 1;

    /** The confidence of each bound of a two-sided 95% interval. */
    private static final double ONE_SIDED = 0.975;

    private Charts() {}

    /** Draws the precision-recall curve with its band, the drop threshold and the baselines. */
    static String precisionRecall(Chances chances, ReportData report) {
        Plot plot = new Plot("Precision against recall", Plot.Axis.share("recall"), Plot.Axis.share("precision"));
        List<double[]> band = new ArrayList<>();
        List<Chances.Band> edges = chances.band(SEED);
        edges.forEach(edge -> band.add(new double[] {edge.recall(), edge.high()}));
        for (int i = edges.size() - 1; i >= 0; i--) {
            band.add(new double[] {edges.get(i).recall(), edges.get(i).low()});
        }
        plot.area("band", band);
        double prevalence = chances.prevalence();
        plot.line("chance", List.of(new double[] {0, prevalence}, new double[] {1, prevalence}));
        List<Chances.Point> points = chances.precisionRecall();
        List<double[]> curve = new ArrayList<>();
        if (!points.isEmpty()) {
            curve.add(new double[] {0, points.getFirst().precision()});
        }
        points.forEach(point -> curve.add(new double[] {point.recall(), point.precision()}));
        plot.line("curve", curve);
        if (chances.ofSpam()) {
            Scores.PerLabel own = report.evaluation().scores().label(ReportData.SPAM);
            double drop = report.model().policy().drop();
            plot.named(
                    "model", own.recall(), own.precision(), report.scoresLabels() ? "this model" : "drop from " + drop);
            report.evaluation().baselines().forEach((name, scores) -> {
                Scores.PerLabel spam = scores.label(ReportData.SPAM);
                plot.named("rule", spam.recall(), spam.precision(), name);
            });
        }
        return plot.svg();
    }

    /** Draws the reliability diagram. */
    static String reliability(Chances chances) {
        Plot plot = new Plot(
                "Reliability of the probabilities",
                Plot.Axis.share("predicted probability"),
                Plot.Axis.share("observed frequency"));
        plot.line("chance", List.of(new double[] {0, 0}, new double[] {1, 1}));
        List<Chances.Bin> bins = chances.reliability();
        for (Chances.Bin bin : bins) {
            double low = Binomial.lowerBound(bin.hits(), bin.rows(), ONE_SIDED);
            plot.whisker("whisker", bin.mean(), low, Binomial.upperBound(bin.hits(), bin.rows(), ONE_SIDED));
        }
        double max = bins.stream().mapToLong(Chances.Bin::rows).max().orElse(1);
        bins.forEach(bin -> plot.dot("model", bin.mean(), bin.share(), 2.5 + 3.5 * Math.sqrt(bin.rows() / max)));
        return plot.svg();
    }

    /** Draws the histogram of probabilities on a square-root scale, so that one tall bar does not hide the others. */
    static String histogram(Chances chances) {
        long[][] counts = chances.histogram(BARS);
        List<Double> ticks = new ArrayList<>(List.of(0.0));
        List<String> labels = new ArrayList<>(List.of("0"));
        long highest =
                roundedUp(Arrays.stream(counts).flatMapToLong(Arrays::stream).reduce(1, Math::max));
        double top = Math.sqrt((double) highest);
        double apart = 0;
        for (long unit = 1; unit <= highest; unit *= 10) {
            for (long tick : new long[] {unit, 3 * unit}) {
                double at = Math.sqrt((double) tick);
                if (at - apart > top / 12 && top - at > top / 12) {
                    ticks.add(at);
                    labels.add(NumberFormats.grouped(tick));
                    apart = at;
                }
            }
        }
        ticks.add(top);
        labels.add(NumberFormats.grouped(highest));
        Plot plot = new Plot(
                "Histogram of probabilities",
                Plot.Axis.share(chances.ofSpam() ? "P(spam)" : "probability of the predicted label"),
                new Plot.Axis("rows (square-root scale)", 0, top, ticks, labels));
        // As in the tables of the report, orange marks what is unwanted: spam, or else a wrong prediction.
        long[] orange = counts[chances.ofSpam() ? 0 : 1];
        long[] blue = counts[chances.ofSpam() ? 1 : 0];
        for (int b = 0; b < BARS; b++) {
            double from = (double) b / BARS;
            double middle = (b + 0.5) / BARS;
            double to = (b + 1.0) / BARS;
            double gap = 0.004;
            plot.bar("yes", from + gap, middle, 0, Math.sqrt((double) orange[b]));
            plot.bar("no", middle, to - gap, 0, Math.sqrt((double) blue[b]));
        }
        return plot.svg();
    }

    /** Rounds up to one of 1, 2, 5, 10, 15, 20, 25 … 95, 100, 150 … */
    static long roundedUp(long count) {
        long unit = 1;
        while (count > 100 * unit) {
            unit *= 10;
        }
        long step = count <= 2 * unit ? unit : 5 * unit;
        return Math.max(1, (count + step - 1) / step) * step;
    }

    /** Draws the learning curve. */
    static String learning(LearningCurve curve) {
        List<LearningCurve.Point> points = curve.points();
        double low = points.stream().mapToDouble(LearningCurve.Point::low).min().orElse(1);
        double high =
                points.stream().mapToDouble(LearningCurve.Point::high).max().orElse(0);
        double from = Math.max(0, Math.floor(low * 10) / 10);
        double to = Math.max(from + 0.1, Math.min(1, Math.ceil(high * 10) / 10));
        List<Double> ticks = new ArrayList<>();
        List<String> labels = new ArrayList<>();
        int step = to - from > 0.55 ? 2 : 1;
        for (int tenth = (int) Math.round(from * 10); tenth <= Math.round(to * 10); tenth += step) {
            ticks.add(tenth / 10.0);
            labels.add(String.format(Locale.ROOT, "%.1f", tenth / 10.0));
        }
        List<Double> places =
                IntStream.range(0, points.size()).asDoubleStream().boxed().toList();
        List<String> sizes = points.stream()
                .map(point -> NumberFormats.grouped(point.articles()))
                .toList();
        Plot plot = new Plot(
                "Learning curve",
                new Plot.Axis("size of the training set", -0.3, points.size() - 0.7, places, sizes),
                new Plot.Axis(curve.measure(), from, to, ticks, labels));
        List<double[]> line = new ArrayList<>();
        for (int i = 0; i < points.size(); i++) {
            plot.whisker("whisker", i, points.get(i).low(), points.get(i).high());
            line.add(new double[] {i, points.get(i).score()});
        }
        plot.line("curve", line);
        line.forEach(point -> plot.dot("model", point[0], point[1], 4.5));
        return plot.svg();
    }

    /** Formats the interval of a metric, or returns an empty string if it is unknown. */
    static String interval(Scores scores, String name) {
        Scores.Interval interval = scores.intervals().get(name);
        return interval == null || !interval.isKnown()
                ? ""
                : " (95% interval " + NumberFormats.score(interval.low()) + "–" + NumberFormats.score(interval.high())
                        + ")";
    }
}
