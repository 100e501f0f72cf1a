package org.parasift.train.internal.metrics;

import java.util.Arrays;
import java.util.function.Function;

/** The diagonal and the margins of a confusion matrix, and the metrics that follow from them. */
public final class LabelCounts {
    private final int labels;

    /** By label, the rows that have and get it, that have it, and that get it. */
    private final long[] correct;

    private final long[] support;
    private final long[] given;

    private LabelCounts(int labels) {
        this.labels = labels;
        this.correct = new long[labels];
        this.support = new long[labels];
        this.given = new long[labels];
    }

    /** Counts each row once. */
    public static LabelCounts of(PredictionTable rows) {
        LabelCounts counts = new LabelCounts(rows.labels.size());
        for (int row = 0; row < rows.rows; row++) {
            counts.correct[rows.truth[row]] += rows.truth[row] == rows.given[row] ? 1 : 0;
            counts.support[rows.truth[row]]++;
            counts.given[rows.given[row]]++;
        }
        return counts;
    }

    /** Returns the counts as a thread-safe function of a whole weight per article. */
    public static Function<double[], LabelCounts> weighted(PredictionTable rows) {
        int labels = rows.labels.size();
        int[] actual = new int[rows.rows];
        int[] mistaken = new int[rows.rows];
        for (int row = 0; row < rows.rows; row++) {
            actual[row] = rows.truth[row] + (rows.isCorrect(row) ? 0 : labels);
            mistaken[row] = rows.isCorrect(row) ? Tally.SKIPPED : rows.given[row];
        }
        Tally rightThenWrong = new Tally(rows, 2 * labels, actual);
        Tally falsePositives = new Tally(rows, labels, mistaken);
        return weight -> ofTotals(rightThenWrong.totals(weight), falsePositives.totals(weight));
    }

    private static LabelCounts ofTotals(double[] rightThenWrong, double[] falsePositives) {
        LabelCounts counts = new LabelCounts(falsePositives.length);
        for (int l = 0; l < counts.labels; l++) {
            counts.correct[l] = (long) rightThenWrong[l];
            counts.support[l] = counts.correct[l] + (long) rightThenWrong[counts.labels + l];
            counts.given[l] = counts.correct[l] + (long) falsePositives[l];
        }
        return counts;
    }

    /** Returns the counts of both sets of rows together. */
    public LabelCounts plus(LabelCounts other) {
        LabelCounts sum = new LabelCounts(labels);
        for (int l = 0; l < labels; l++) {
            sum.correct[l] = correct[l] + other.correct[l];
            sum.support[l] = support[l] + other.support[l];
            sum.given[l] = given[l] + other.given[l];
        }
        return sum;
    }

    private long rows() {
        return Arrays.stream(support).sum();
    }

    /** Returns the number of rows with an actual label. */
    public long support(int label) {
        return support[label];
    }

    /** Returns whether any row has or gets a label. */
    public boolean occurs(int label) {
        return given[label] + support[label] > 0;
    }

    public double precision(int label) {
        return ratio(correct[label], given[label]);
    }

    public double recall(int label) {
        return ratio(correct[label], support[label]);
    }

    public double f1(int label) {
        return ratio(2 * correct[label], given[label] + support[label]);
    }

    /** Returns the fraction of correct predictions. */
    public double accuracy() {
        return ratio(Arrays.stream(correct).sum(), rows());
    }

    /** Returns the mean F1 of the labels that occur or are predicted. */
    public double macroF1() {
        double sum = 0;
        int occur = 0;
        for (int l = 0; l < labels; l++) {
            if (occurs(l)) {
                sum += f1(l);
                occur++;
            }
        }
        return occur == 0 ? 0 : sum / occur;
    }

    /** Returns by how much each of the counted rows raises the F1 of a label, for the {@link Jackknife}. */
    public double[] f1Effects(PredictionTable rows, int label) {
        double[] effects = new double[rows.rows];
        for (int row = 0; row < rows.rows; row++) {
            if (rows.truth[row] == label || rows.given[row] == label) {
                effects[row] = f1Effect(label, rows.isCorrect(row), 0);
            }
        }
        return effects;
    }

    /** Returns by how much each of the counted rows raises the macro F1, for the {@link Jackknife}. */
    public double[] macroF1Effects(PredictionTable rows) {
        double mean = macroF1();
        int occur = 0;
        for (int l = 0; l < labels; l++) {
            occur += occurs(l) ? 1 : 0;
        }
        double[] effects = new double[rows.rows];
        for (int row = 0; row < rows.rows; row++) {
            boolean isCorrect = rows.isCorrect(row);
            double effect = f1Effect(rows.truth[row], isCorrect, mean);
            int remaining = occur - (isOnlyRow(rows.truth[row], isCorrect) ? 1 : 0);
            if (!isCorrect) {
                effect += f1Effect(rows.given[row], false, mean);
                remaining -= isOnlyRow(rows.given[row], false) ? 1 : 0;
            }
            effects[row] = effect / Math.max(1, remaining);
        }
        return effects;
    }

    /** Returns the effect of one row that has or gets a label. Without its only row, the label scores {@code absent}. */
    private double f1Effect(int label, boolean isCorrect, double absent) {
        int hit = isCorrect ? 1 : 0;
        double without = ratio(2 * (correct[label] - hit), given[label] + support[label] - 1 - hit);
        return f1(label) - (isOnlyRow(label, isCorrect) ? absent : without);
    }

    private boolean isOnlyRow(int label, boolean isCorrect) {
        return given[label] + support[label] == (isCorrect ? 2 : 1);
    }

    /** Returns Cohen's kappa, or 1 if only one label occurs. */
    public double kappa() {
        return kappa(accuracy());
    }

    /** Returns the kappa of another observed agreement, with the same totals per label. */
    double kappa(double agreement) {
        double all = rows();
        double chance = 0;
        for (int l = 0; l < labels; l++) {
            chance += support[l] / all * (given[l] / all);
        }
        return chance >= 1 ? 1 : (agreement - chance) / (1 - chance);
    }

    /** Returns the fraction of rows without a label that are not predicted as it, or 1 if there are none. */
    public double kept(int label) {
        long rest = rows() - support[label];
        return rest == 0 ? 1 : 1 - ratio(given[label] - correct[label], rest);
    }

    /** Divides, returning 0 for a zero denominator. */
    public static double ratio(long part, long whole) {
        return whole == 0 ? 0 : (double) part / whole;
    }
}
