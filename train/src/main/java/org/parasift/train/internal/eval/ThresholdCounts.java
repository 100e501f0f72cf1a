package org.parasift.train.internal.eval;

import java.util.Arrays;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.parasift.train.internal.metrics.PredictionTable;

/** Counts the spam and other rows that each threshold drops, in total and by sampling unit. */
final class ThresholdCounts {
    /** The confidence level of all bounds. */
    static final double CONFIDENCE = 0.95;

    /** Folds of the cross-validation that estimates what the cheapest threshold saves. */
    private static final int PARTS = 10;

    private final PredictionTable rows;
    final double[] thresholds;

    /** The spam and other rows at or above each threshold. */
    final long[] spamFrom;

    final long[] restFrom;
    private long spam;

    /** Counts rows of spam and one other label at each of the ascending thresholds. */
    ThresholdCounts(PredictionTable rows, double[] thresholds) {
        this.rows = rows;
        this.thresholds = thresholds;
        this.spamFrom = new long[thresholds.length];
        this.restFrom = new long[thresholds.length];
        for (int i = 0; i < rows.rows; i++) {
            spam += isSpam(i) ? 1 : 0;
            for (int t = 0; t < thresholds.length && isFrom(t, i); t++) {
                (isSpam(i) ? spamFrom : restFrom)[t]++;
            }
        }
    }

    private boolean isSpam(int row) {
        return rows.truth[row] == rows.spam;
    }

    private boolean isFrom(int t, int row) {
        return rows.droppable[row] && rows.probability(row, rows.spam) >= thresholds[t];
    }

    /** Returns the number of spam rows. */
    long spam() {
        return spam;
    }

    /** Returns the number of other rows. */
    long rest() {
        return rows.rows - spam;
    }

    int last() {
        return thresholds.length - 1;
    }

    /** Returns the number of rows at or above a threshold. */
    long from(int t) {
        return spamFrom[t] + restFrom[t];
    }

    /** Returns the on-topic recall at a threshold. */
    double kept(int t) {
        return 1 - (double) restFrom[t] / rest();
    }

    /** Returns the spam precision at a threshold, or 1 if nothing is dropped. */
    double precision(int t) {
        return from(t) == 0 ? 1 : (double) spamFrom[t] / from(t);
    }

    /** Returns the bound on the mean on-topic recall per unit at a threshold. */
    GroupedShare keptShare(int t) {
        double[] kept = byUnit(i -> isSpam(i) || isFrom(t, i) ? 0 : 1);
        return new GroupedShare(kept, byUnit(i -> isSpam(i) ? 0 : 1), rows.rows == rows.articles, CONFIDENCE);
    }

    /** Returns the bound on the mean precision of the units that lose a row at a threshold. */
    GroupedShare spamShare(int t, double confidence) {
        double[] hits = byUnit(i -> isSpam(i) && isFrom(t, i) ? 1 : 0);
        return new GroupedShare(hits, byUnit(i -> isFrom(t, i) ? 1 : 0), rows.rows == rows.articles, confidence);
    }

    /** Sums a value over the rows of each unit. */
    private double[] byUnit(IntToDoubleFunction value) {
        double[] sums = new double[rows.articles];
        for (int i = 0; i < rows.rows; i++) {
            sums[rows.article[i]] += value.applyAsDouble(i);
        }
        return sums;
    }

    /** Returns the cheapest threshold on all units outside a fold, or the strictest in a tie. */
    int cheapest(double fp, double fn, int leftOut) {
        double[] cost = new double[thresholds.length];
        for (int i = 0; i < rows.rows; i++) {
            for (int t = 0; t < thresholds.length && rows.article[i] % PARTS != leftOut; t++) {
                cost[t] += isFrom(t, i) ? (isSpam(i) ? 0 : fp) : isSpam(i) ? fn : 0;
            }
        }
        int best = last();
        for (int t = best; t >= 0; t--) {
            best = cost[t] < cost[best] ? t : best;
        }
        return best;
    }

    /** Returns each unit's saving over dropping nothing, at the threshold that is cheapest for the other folds. */
    double[] saved(double fp, double fn) {
        int[] chosen =
                IntStream.range(0, PARTS).map(part -> cheapest(fp, fn, part)).toArray();
        return byUnit(i -> isFrom(chosen[rows.article[i] % PARTS], i) ? (isSpam(i) ? fn : -fp) : 0);
    }

    /** Returns an approximate upper bound on the mean over units of the cost per row. */
    double highestCost(double[] saved, double fp, double fn) {
        double most = Math.max(fp, fn);
        double[] spared = byUnit(i -> isSpam(i) ? 1 - fn / most : 1);
        Arrays.setAll(spared, unit -> spared[unit] + saved[unit] / most);
        return most * (1 - new GroupedShare(spared, byUnit(i -> 1), false, CONFIDENCE).lower());
    }
}
