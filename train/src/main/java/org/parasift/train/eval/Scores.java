package org.parasift.train.eval;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.parasift.classify.Decision;
import org.parasift.train.internal.metrics.LabelCounts;
import org.parasift.train.internal.metrics.Metrics;
import org.parasift.train.internal.metrics.PredictionTable;
import org.parasift.train.internal.text.LabelTable;

/**
 * The metrics of a set of predictions.
 *
 * <p>For {@code spam} and one other label, average precision, calibration error and the Brier score describe P(spam).
 * For other label sets, average precision is macro-averaged, the Brier score is averaged over rows and labels, and
 * calibration error uses the probability of the predicted label.
 *
 * <p>If an {@link Evaluation} has two labels with other names, {@code kept} and {@code recallAtKept} treat the one that the
 * model removes as spam.
 *
 * @param labels all labels, sorted
 * @param accuracy the fraction of correct predictions
 * @param macroF1 the mean F1 of the labels that occur or are predicted
 * @param perLabel the metrics of each label
 * @param perKind the recall of each kind; rows without a kind are omitted
 * @param confusion counts by actual label, then by predicted label; with more than 200 labels, counts of 0 are omitted
 * @param averagePrecision the area under the precision-recall curve
 * @param brier the mean squared error of the probabilities
 * @param ece the expected calibration error over ten bins of equal width
 * @param kept the fraction of non-spam rows not predicted as spam; 1 without a {@code spam} label
 * @param recallAtKept the spam recall at 99.5% on-topic recall; 0 without a {@code spam} label
 * @param intervals 95% {@linkplain Intervals intervals} by article, under the keys {@code accuracy}, {@code macroF1}, {@code
 *     averagePrecision}, {@code ece}, {@code f1 LABEL}, {@code kept} and {@code recallAtKept}; unknown for fewer than
 *     five articles
 */
public record Scores(
        List<String> labels,
        double accuracy,
        double macroF1,
        SortedMap<String, PerLabel> perLabel,
        SortedMap<String, PerKind> perKind,
        SortedMap<String, SortedMap<String, Long>> confusion,
        double averagePrecision,
        double brier,
        double ece,
        double kept,
        double recallAtKept,
        SortedMap<String, Interval> intervals) {
    /** With more labels, nearly all cells of the confusion matrix are 0. */
    private static final int MAX_LABELS_WITH_ZEROS = 200;

    /**
     * The metrics of one label.
     *
     * @param precision the fraction of its predictions that are correct
     * @param recall the fraction of its rows that are found
     * @param f1 the harmonic mean of the two
     * @param support the number of rows that have the label
     */
    public record PerLabel(double precision, double recall, double f1, long support) {}

    /**
     * The metrics of one kind of row.
     *
     * @param recall the fraction of its rows that get the right label
     * @param support the number of its rows
     */
    public record PerKind(double recall, long support) {}

    /**
     * A 95% confidence interval.
     *
     * @param low the lower bound
     * @param high the upper bound
     */
    public record Interval(double low, double high) {
        /** The interval from 0 to 1, used when there is too little data. */
        public static final Interval UNKNOWN = new Interval(0, 1);

        /** {@return whether there was enough data to estimate this interval} */
        public boolean isKnown() {
            return !equals(UNKNOWN);
        }
    }

    /**
     * Returns the metrics of a label.
     *
     * @param label the label
     * @return the metrics, which are all 0 for an unknown label
     */
    public PerLabel label(String label) {
        return perLabel.getOrDefault(label, new PerLabel(0, 0, 0, 0));
    }

    /**
     * Returns a cell of the confusion matrix.
     *
     * @param actual the actual label
     * @param predicted the predicted label
     * @return the number of such rows
     */
    public long count(String actual, String predicted) {
        return confusion.getOrDefault(actual, new TreeMap<>()).getOrDefault(predicted, 0L);
    }

    /**
     * Computes all metrics and intervals.
     *
     * @param labels all labels, sorted, in the order of the probabilities
     * @param predictions one prediction per row
     * @param seed the random seed of the bootstrap
     * @return the scores
     * @throws IllegalArgumentException if a row has an unknown label
     */
    public static Scores of(List<String> labels, List<Prediction> predictions, long seed) {
        return of(labels, predictions, seed, Intervals.ALL);
    }

    /**
     * Computes all metrics, but only the selected intervals.
     *
     * @param labels all labels, sorted, in the order of the probabilities
     * @param predictions one prediction per row
     * @param seed the random seed of the bootstrap
     * @param intervals the metrics that get confidence intervals
     * @return the scores
     */
    public static Scores of(List<String> labels, List<Prediction> predictions, long seed, Intervals intervals) {
        List<PredictionTable.Row> given = predictions.stream()
                .map(row -> new PredictionTable.Row(
                        row.example(), row.label(), row.probabilities(), row.harshestAllowed() == Decision.DROP))
                .toList();
        PredictionTable rows =
                new PredictionTable(labels, given, row -> row.article().id());
        Metrics metrics = new Metrics(rows);
        LabelCounts counts = metrics.counts;
        TreeMap<String, PerLabel> perLabel = new TreeMap<>();
        for (int l = 0; l < labels.size(); l++) {
            perLabel.put(
                    labels.get(l),
                    new PerLabel(counts.precision(l), counts.recall(l), counts.f1(l), counts.support(l)));
        }
        TreeMap<String, Interval> ranges = new TreeMap<>();
        intervals.of(metrics, seed).forEach((name, range) -> ranges.put(name, new Interval(range.low(), range.high())));
        return new Scores(
                labels,
                counts.accuracy(),
                counts.macroF1(),
                perLabel,
                perKind(predictions),
                confusion(rows),
                metrics.averagePrecision.value(),
                metrics.brier(),
                metrics.calibrationError(),
                metrics.kept(),
                metrics.recallAtKept(),
                ranges);
    }

    /** Returns a table with the precision, recall, F1 and support of each label, the accuracy and the macro average. */
    @Override
    public String toString() {
        LabelTable table = new LabelTable("F1", "support");
        perLabel.forEach((label, of) -> table.add(label, of.precision, of.recall, of.f1, of.support));
        long rows = perLabel.values().stream().mapToLong(PerLabel::support).sum();
        table.addOverall("accuracy", accuracy, rows);
        table.add("macro average", mean(PerLabel::precision), mean(PerLabel::recall), macroF1, rows);
        return table.toString();
    }

    /** Averages over the same labels as the macro F1: those that occur or are predicted. */
    private double mean(ToDoubleFunction<PerLabel> metric) {
        Set<String> occurring = new HashSet<>();
        confusion.forEach((actual, row) -> row.forEach((predicted, count) -> {
            if (count > 0) {
                occurring.add(actual);
                occurring.add(predicted);
            }
        }));
        return labels.stream()
                .filter(occurring::contains)
                .map(this::label)
                .mapToDouble(metric)
                .average()
                .orElse(0);
    }

    private static SortedMap<String, PerKind> perKind(List<Prediction> predictions) {
        Map<String, int[]> rightAndWrong = new HashMap<>();
        for (Prediction row : predictions) {
            if (!row.example().kind().isEmpty()) {
                rightAndWrong.computeIfAbsent(row.example().kind(), first -> new int[2])[row.isWrong() ? 1 : 0]++;
            }
        }
        TreeMap<String, PerKind> perKind = new TreeMap<>();
        rightAndWrong.forEach((kind, rows) ->
                perKind.put(kind, new PerKind((double) rows[0] / (rows[0] + rows[1]), rows[0] + rows[1])));
        return perKind;
    }

    private static SortedMap<String, SortedMap<String, Long>> confusion(PredictionTable rows) {
        List<String> labels = rows.labels;
        int[] byActual = PredictionTable.sortedBy(rows.truth, labels.size());
        TreeMap<String, SortedMap<String, Long>> confusion = new TreeMap<>();
        long[] counts = new long[labels.size()];
        int next = 0;
        for (int actual = 0; actual < labels.size(); actual++) {
            Arrays.fill(counts, 0);
            for (; next < byActual.length && rows.truth[byActual[next]] == actual; next++) {
                counts[rows.given[byActual[next]]]++;
            }
            confusion.put(labels.get(actual), named(labels, counts));
        }
        return confusion;
    }

    private static SortedMap<String, Long> named(List<String> labels, long[] counts) {
        TreeMap<String, Long> named = new TreeMap<>();
        for (int label = 0; label < counts.length; label++) {
            if (counts[label] > 0 || counts.length <= MAX_LABELS_WITH_ZEROS) {
                named.put(labels.get(label), counts[label]);
            }
        }
        return named;
    }
}
