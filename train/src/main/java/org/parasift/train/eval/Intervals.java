package org.parasift.train.eval;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import org.parasift.train.internal.metrics.Bootstrap;
import org.parasift.train.internal.metrics.ConfusionMatrix;
import org.parasift.train.internal.metrics.ExactBounds;
import org.parasift.train.internal.metrics.ExactBounds.Range;
import org.parasift.train.internal.metrics.PredictionTable;
import org.parasift.train.internal.metrics.WeightedMetrics;

/**
 * Selects the metrics that get intervals. The choice does not affect any interval's value. An interval comes from the
 * bootstrap, and is widened to exact binomial bounds near 0 and 1.
 */
public enum Intervals {
    /** No intervals. */
    NONE,
    /** The model's accuracy, F1 and on-topic recall, which need only the confusion matrix. */
    OF_COUNTS,
    /** All metrics, including those of the baselines. This takes several times as long. */
    ALL;

    private static final int ROUNDS = 1000;

    /** The minimum number of articles for a bootstrap interval. */
    private static final int MIN_ARTICLES = 5;

    /**
     * A metric.
     *
     * @param value computes it from the article weights and their confusion matrix
     * @param exact gives the range that its interval must cover, from its observed value
     */
    private record Figure(ToDoubleBiFunction<double[], ConfusionMatrix> value, DoubleFunction<Range> exact) {}

    /** Returns the interval of each metric, by name. */
    SortedMap<String, Range> of(PredictionTable rows, WeightedMetrics weighted, long seed) {
        TreeMap<String, Range> intervals = new TreeMap<>();
        if (this == NONE) {
            return intervals;
        }
        double[] once = weighted.once();
        ConfusionMatrix observed = weighted.confusion(once);
        Map<String, Figure> named = figures(rows, weighted, observed);
        List<Figure> figures = List.copyOf(named.values());
        boolean fewCells = (long) rows.labels.size() * rows.labels.size() <= rows.rows;
        Bootstrap bootstrap = this == OF_COUNTS && rows.articles == rows.rows && fewCells
                ? byCell(rows, figures, seed)
                : new Bootstrap(
                        rows.articles, ROUNDS, seed, weight -> values(figures, weight, weighted.confusion(weight)));
        named.forEach((name, figure) -> {
            int n = intervals.size();
            Range drawn = new Range(bootstrap.low(n), bootstrap.high(n));
            Range exact = figure.exact.apply(figure.value.applyAsDouble(once, observed));
            intervals.put(name, rows.articles < MIN_ARTICLES ? new Range(0, 1) : drawn.union(exact));
        });
        return intervals;
    }

    private Map<String, Figure> figures(PredictionTable rows, WeightedMetrics weighted, ConfusionMatrix observed) {
        ExactBounds exact = new ExactBounds(rows, observed);
        Map<String, Figure> figures = new TreeMap<>();
        figures.put("accuracy", ofCounts(ConfusionMatrix::accuracy, exact.accuracy()));
        figures.put("macroF1", ofCounts(ConfusionMatrix::macroF1, exact.macroF1()));
        for (int l = 0; l < rows.labels.size(); l++) {
            int label = l;
            // A round that misses a rare label says nothing about its F1.
            ToDoubleFunction<ConfusionMatrix> f1 = drawn -> (drawn.occurs(label) ? drawn : observed).f1(label);
            figures.put("f1 " + rows.labels.get(l), ofCounts(f1, exact.f1(label)));
        }
        if (rows.spam >= 0) {
            figures.put("kept", ofCounts(confusion -> confusion.kept(rows.spam), exact.kept()));
        }
        if (this == ALL) {
            figures.put("averagePrecision", new Figure(weighted::averagePrecision, exact::ofRanking));
            figures.put(
                    "ece",
                    new Figure(
                            (weight, confusion) -> weighted.calibrationError(weight),
                            error -> ExactBounds.ofArticles(error, rows.articles)));
            if (rows.spam >= 0) {
                figures.put(
                        "recallAtKept",
                        new Figure(
                                (weight, confusion) -> weighted.keeping(WeightedMetrics.KEEP, weight, confusion)
                                        .recall(),
                                exact::ofRanking));
            }
        }
        return figures;
    }

    private static Figure ofCounts(ToDoubleFunction<ConfusionMatrix> value, Range exact) {
        return new Figure((weight, confusion) -> value.applyAsDouble(confusion), observed -> exact);
    }

    /** If every article has one row, draws are added directly to the confusion matrix. */
    private static Bootstrap byCell(PredictionTable rows, List<Figure> figures, long seed) {
        int labels = rows.labels.size();
        int[] cellOf = new int[rows.rows];
        Arrays.setAll(cellOf, row -> rows.truth[row] * labels + rows.given[row]);
        return new Bootstrap(rows.rows, row -> cellOf[row], labels * labels, ROUNDS, seed, drawn -> {
            long[] count = new long[drawn.length];
            Arrays.setAll(count, cell -> (long) drawn[cell]);
            return values(figures, drawn, new ConfusionMatrix(labels, count));
        });
    }

    private static double[] values(List<Figure> figures, double[] weight, ConfusionMatrix confusion) {
        double[] values = new double[figures.size()];
        Arrays.setAll(values, f -> figures.get(f).value.applyAsDouble(weight, confusion));
        return values;
    }
}
