package org.parasift.train.eval;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleBiFunction;
import org.parasift.train.internal.statistics.Bootstrap;

/** Selects the metrics that get bootstrap intervals. The choice does not affect any interval's value. */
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

    /** Computes one round's metric from the article weights and their confusion matrix. */
    private interface Figure extends ToDoubleBiFunction<double[], ConfusionMatrix> {}

    /** Returns the ends of each interval, by metric name. */
    SortedMap<String, double[]> of(PredictionTable rows, WeightedMetrics weighted, long seed) {
        TreeMap<String, double[]> intervals = new TreeMap<>();
        if (this == NONE) {
            return intervals;
        }
        Map<String, Figure> named = figures(rows, weighted);
        List<Figure> figures = List.copyOf(named.values());
        boolean fewCells = (long) rows.labels.size() * rows.labels.size() <= rows.rows;
        Bootstrap bootstrap = this == OF_COUNTS && rows.articles == rows.rows && fewCells
                ? byCell(rows, figures, seed)
                : new Bootstrap(
                        rows.articles, ROUNDS, seed, weight -> values(figures, weight, weighted.confusion(weight)));
        for (String name : named.keySet()) {
            int n = intervals.size();
            boolean few = rows.articles < MIN_ARTICLES;
            intervals.put(name, new double[] {few ? 0 : bootstrap.low(n), few ? 1 : bootstrap.high(n)});
        }
        return intervals;
    }

    private Map<String, Figure> figures(PredictionTable rows, WeightedMetrics weighted) {
        Map<String, Figure> figures = new TreeMap<>();
        figures.put("accuracy", (weight, confusion) -> confusion.accuracy());
        figures.put("macroF1", (weight, confusion) -> confusion.macroF1());
        for (int l = 0; l < rows.labels.size(); l++) {
            int label = l;
            figures.put("f1 " + rows.labels.get(l), (weight, confusion) -> confusion.f1(label));
        }
        if (rows.spam >= 0) {
            figures.put("kept", (weight, confusion) -> confusion.kept(rows.spam));
        }
        if (this == ALL) {
            figures.put("averagePrecision", weighted::averagePrecision);
            figures.put("ece", (weight, confusion) -> weighted.calibrationError(weight));
            if (rows.spam >= 0) {
                figures.put(
                        "recallAtKept", (weight, confusion) -> weighted.keeping(WeightedMetrics.KEEP, weight, confusion)
                                .recall());
            }
        }
        return figures;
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
        Arrays.setAll(values, f -> figures.get(f).applyAsDouble(weight, confusion));
        return values;
    }
}
