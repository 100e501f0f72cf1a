package org.parasift.train.eval;

import java.util.Arrays;

/** Counts rows by actual and predicted label, and derives metrics from the counts. */
final class ConfusionMatrix {
    private final long[][] count;

    /** The actual and predicted totals of each label. They are computed with plain loops, because every bootstrap round needs them. */
    private final long[] support;

    private final long[] given;

    ConfusionMatrix(long[][] count) {
        this.count = count;
        this.support = new long[count.length];
        this.given = new long[count.length];
        for (int truth = 0; truth < count.length; truth++) {
            for (int label = 0; label < count.length; label++) {
                support[truth] += count[truth][label];
                given[label] += count[truth][label];
            }
        }
    }

    /** Returns the sum of two matrices. */
    ConfusionMatrix plus(ConfusionMatrix other) {
        long[][] sum = new long[count.length][];
        Arrays.setAll(sum, truth -> {
            long[] row = count[truth].clone();
            Arrays.setAll(row, given -> row[given] + other.count[truth][given]);
            return row;
        });
        return new ConfusionMatrix(sum);
    }

    long count(int truth, int given) {
        return count[truth][given];
    }

    long rows() {
        long all = 0;
        for (long of : support) {
            all += of;
        }
        return all;
    }

    /** Returns the number of rows with an actual label. */
    long support(int label) {
        return support[label];
    }

    double precision(int label) {
        return ratio(count[label][label], given[label]);
    }

    double recall(int label) {
        return ratio(count[label][label], support[label]);
    }

    double f1(int label) {
        return ratio(2 * count[label][label], given[label] + support[label]);
    }

    /** Returns the fraction of correct predictions. */
    double accuracy() {
        long hit = 0;
        for (int l = 0; l < count.length; l++) {
            hit += count[l][l];
        }
        return ratio(hit, rows());
    }

    /** Returns the mean F1 of the labels that occur or are predicted. */
    double macroF1() {
        double sum = 0;
        int occur = 0;
        for (int l = 0; l < count.length; l++) {
            if (given[l] + support[l] > 0) {
                sum += f1(l);
                occur++;
            }
        }
        return occur == 0 ? 0 : sum / occur;
    }

    /** Returns Cohen's kappa, or 1 if only one label occurs. */
    double kappa() {
        double all = rows();
        double chance = 0;
        for (int l = 0; l < count.length; l++) {
            chance += support[l] / all * (given[l] / all);
        }
        return chance >= 1 ? 1 : (accuracy() - chance) / (1 - chance);
    }

    /** Returns the fraction of rows without a label that are not predicted as it, or 1 if there are none. */
    double kept(int label) {
        long rest = 0;
        for (int l = 0; l < count.length; l++) {
            rest += l == label ? 0 : support[l];
        }
        return rest == 0 ? 1 : 1 - ratio(given[label] - count[label][label], rest);
    }

    /** Divides, returning 0 for a zero denominator. */
    static double ratio(long part, long whole) {
        return whole == 0 ? 0 : (double) part / whole;
    }
}
