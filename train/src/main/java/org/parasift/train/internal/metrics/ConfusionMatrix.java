package org.parasift.train.internal.metrics;

import java.util.Arrays;

/** Counts rows by actual and predicted label, and derives metrics from the counts. */
public final class ConfusionMatrix {
    private final int labels;
    /** By actual label, then by predicted label. */
    private final long[] count;

    /** The actual and predicted totals of each label. They are computed with plain loops, because every bootstrap round needs them. */
    private final long[] support;

    private final long[] given;
    private long rows;

    public ConfusionMatrix(int labels, long[] count) {
        this.labels = labels;
        this.count = count;
        this.support = new long[labels];
        this.given = new long[labels];
        for (int truth = 0; truth < labels; truth++) {
            for (int label = 0; label < labels; label++) {
                support[truth] += count(truth, label);
                given[label] += count(truth, label);
            }
            rows += support[truth];
        }
    }

    /** Returns the sum of two matrices. */
    public ConfusionMatrix plus(ConfusionMatrix other) {
        long[] sum = count.clone();
        Arrays.setAll(sum, cell -> sum[cell] + other.count[cell]);
        return new ConfusionMatrix(labels, sum);
    }

    public long count(int truth, int given) {
        return count[truth * labels + given];
    }

    long rows() {
        return rows;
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
        return ratio(count(label, label), given[label]);
    }

    public double recall(int label) {
        return ratio(count(label, label), support[label]);
    }

    public double f1(int label) {
        return ratio(2 * count(label, label), given[label] + support[label]);
    }

    /** Returns the fraction of correct predictions. */
    public double accuracy() {
        long hit = 0;
        for (int l = 0; l < labels; l++) {
            hit += count(l, l);
        }
        return ratio(hit, rows());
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
        return rest == 0 ? 1 : 1 - ratio(given[label] - count(label, label), rest);
    }

    /** Divides, returning 0 for a zero denominator. */
    public static double ratio(long part, long whole) {
        return whole == 0 ? 0 : (double) part / whole;
    }
}
