package org.parasift.train.eval;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The figures of one set of predictions.
 *
 * <p>Where a label {@code spam} is among two labels, average precision, calibration error and Brier score are those of
 * P(spam). With other labels average precision is the mean over the labels that occur; the Brier score is the mean
 * squared error over rows and labels (which for two labels is the same as that of one); the calibration error is that of
 * the probability of the label given.
 *
 * @param labels all labels, sorted
 * @param accuracy share of rows with the right label
 * @param macroF1 mean F1 of the labels that occur or were given
 * @param perLabel figures of one label
 * @param perKind how many of a kind got the right label; rows without a kind are not in it
 * @param confusion counts by true label, then by the label given
 * @param averagePrecision area under precision and recall, ties taken together
 * @param brier mean squared error of the probabilities
 * @param ece expected calibration error over ten bins of equal width
 * @param kept share of the rows that are not spam which were not called spam; 1 where there is no label spam
 * @param recallAtKept share of spam found by the threshold that keeps 99.5 % of the rest; 0 without label spam
 * @param intervals 95 % bootstrap intervals by article of accuracy, macroF1, averagePrecision, ece and "f1 LABEL"; where
 *     there is a label spam also of kept and recallAtKept; of fewer than five articles 0 to 1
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
    /** Figures of one label. */
    public record PerLabel(double precision, double recall, double f1, long support) {}

    /** Figures of one kind. */
    public record PerKind(double recall, long support) {}

    /** From the 2.5th to the 97.5th percentile. */
    public record Interval(double low, double high) {
        /** All that a score can be. */
        public static final Interval UNKNOWN = new Interval(0, 1);

        /** Whether it says anything. */
        public boolean isKnown() {
            return !equals(UNKNOWN);
        }
    }

    /** The figures of a label; all 0 of one that nobody has. */
    public PerLabel label(String label) {
        return perLabel.getOrDefault(label, new PerLabel(0, 0, 0, 0));
    }

    /** How many rows of a label were given a label. */
    public long count(String truth, String given) {
        return confusion.getOrDefault(truth, new TreeMap<>()).getOrDefault(given, 0L);
    }

    /**
     * The figures of predictions.
     *
     * @param labels all labels, sorted; they order the probabilities
     * @param seed of the bootstrap
     * @throws IllegalArgumentException if a row has another label
     */
    public static Scores of(List<String> labels, List<Prediction> predictions, long seed) {
        return of(labels, predictions, seed, Intervals.ALL);
    }

    /** The same with some intervals only. */
    public static Scores of(List<String> labels, List<Prediction> predictions, long seed, Intervals intervals) {
        PredictionTable rows = new PredictionTable(labels, predictions);
        WeightedFigures figures = new WeightedFigures(rows);
        double[] once = figures.once();
        ConfusionMatrix confusion = figures.confusion(once);
        TreeMap<String, PerLabel> perLabel = new TreeMap<>();
        for (int l = 0; l < labels.size(); l++) {
            perLabel.put(
                    labels.get(l),
                    new PerLabel(confusion.precision(l), confusion.recall(l), confusion.f1(l), confusion.support(l)));
        }
        TreeMap<String, Interval> drawn = new TreeMap<>();
        intervals.of(rows, figures, seed).forEach((name, ends) -> drawn.put(name, new Interval(ends[0], ends[1])));
        return new Scores(
                labels,
                confusion.accuracy(),
                confusion.macroF1(),
                perLabel,
                perKind(predictions),
                named(labels, confusion),
                figures.averagePrecision(once, confusion),
                brier(rows),
                figures.calibrationError(once),
                rows.spam < 0 ? 1 : confusion.kept(rows.spam),
                rows.spam < 0
                        ? 0
                        : figures.keeping(WeightedFigures.KEEP, once, confusion).recall(),
                drawn);
    }

    /**
     * The lowest probability of spam from which rows can be dropped so that a share of the others stays; above 1 if
     * nothing can be dropped.
     *
     * @param labels spam and one other, sorted
     * @param share between 0 and 1
     */
    public static double thresholdKeeping(List<String> labels, List<Prediction> predictions, double share) {
        PredictionTable rows = new PredictionTable(labels, predictions);
        if (rows.spam < 0) {
            throw new IllegalArgumentException("labels " + labels + " (expected spam and one other)");
        }
        WeightedFigures figures = new WeightedFigures(rows);
        double[] once = figures.once();
        return figures.keeping(share, once, figures.confusion(once)).from();
    }

    private static SortedMap<String, PerKind> perKind(List<Prediction> predictions) {
        Map<String, int[]> rightAndWrong = new HashMap<>();
        for (Prediction row : predictions) {
            rightAndWrong.computeIfAbsent(row.example().kind(), first -> new int[2])[row.isWrong() ? 1 : 0]++;
        }
        rightAndWrong.remove("");
        TreeMap<String, PerKind> perKind = new TreeMap<>();
        rightAndWrong.forEach((kind, rows) ->
                perKind.put(kind, new PerKind((double) rows[0] / (rows[0] + rows[1]), rows[0] + rows[1])));
        return perKind;
    }

    private static SortedMap<String, SortedMap<String, Long>> named(List<String> labels, ConfusionMatrix confusion) {
        TreeMap<String, SortedMap<String, Long>> named = new TreeMap<>();
        for (int truth = 0; truth < labels.size(); truth++) {
            TreeMap<String, Long> row = new TreeMap<>();
            for (int given = 0; given < labels.size(); given++) {
                row.put(labels.get(given), confusion.count(truth, given));
            }
            named.put(labels.get(truth), row);
        }
        return named;
    }

    private static double brier(PredictionTable rows) {
        double sum = 0;
        for (int i = 0; i < rows.rows; i++) {
            for (int l = 0; l < rows.probability.length; l++) {
                double error = rows.probability[l][i] - (l == rows.truth[i] ? 1 : 0);
                sum += error * error;
            }
        }
        return rows.rows == 0 ? 0 : sum / rows.rows / rows.probability.length;
    }
}
