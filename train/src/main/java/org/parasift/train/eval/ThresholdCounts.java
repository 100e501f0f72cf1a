package org.parasift.train.eval;

import java.util.Arrays;
import java.util.stream.IntStream;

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
            boolean isSpam = rows.truth[i] == rows.spam;
            spam += isSpam ? 1 : 0;
            for (int t = 0; t < thresholds.length && isFrom(t, i); t++) {
                (isSpam ? spamFrom : restFrom)[t]++;
            }
        }
    }

    private boolean isFrom(int t, int row) {
        return rows.droppable[row] && rows.probability[rows.spam][row] >= thresholds[t];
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
        double[][] own = byUnit(t);
        double[] all = new double[rows.articles];
        for (int i = 0; i < rows.rows; i++) {
            all[rows.article[i]] += rows.truth[i] == rows.spam ? 0 : 1;
        }
        double[] kept = new double[all.length];
        Arrays.setAll(kept, unit -> all[unit] - own[1][unit]);
        return new GroupedShare(kept, all, rows.rows == rows.articles, CONFIDENCE);
    }

    /** Returns the bound on the mean precision of the units that lose a row at a threshold. */
    GroupedShare spamShare(int t, double confidence) {
        double[][] own = byUnit(t);
        double[] all = new double[rows.articles];
        Arrays.setAll(all, unit -> own[0][unit] + own[1][unit]);
        return new GroupedShare(own[0], all, rows.rows == rows.articles, confidence);
    }

    /** Counts each unit's spam and other rows at or above a threshold. */
    private double[][] byUnit(int t) {
        double[][] own = new double[2][rows.articles];
        for (int i = 0; i < rows.rows; i++) {
            if (isFrom(t, i)) {
                own[rows.truth[i] == rows.spam ? 0 : 1][rows.article[i]]++;
            }
        }
        return own;
    }

    /** Returns the cheapest threshold on all units outside a fold, or the strictest in a tie. */
    int cheapest(double fp, double fn, int leftOut) {
        double[] cost = new double[thresholds.length];
        for (int i = 0; i < rows.rows; i++) {
            boolean isSpam = rows.truth[i] == rows.spam;
            for (int t = 0; t < thresholds.length && rows.article[i] % PARTS != leftOut; t++) {
                cost[t] += isFrom(t, i) ? (isSpam ? 0 : fp) : isSpam ? fn : 0;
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
        double[] saved = new double[rows.articles];
        for (int i = 0; i < rows.rows; i++) {
            if (isFrom(chosen[rows.article[i] % PARTS], i)) {
                saved[rows.article[i]] += rows.truth[i] == rows.spam ? fn : -fp;
            }
        }
        return saved;
    }

    /** Returns an approximate upper bound on the mean over units of the cost per row. */
    double highestCost(double[] saved, double fp, double fn) {
        double most = Math.max(fp, fn);
        double[] all = new double[rows.articles];
        double[] spared = new double[all.length];
        for (int i = 0; i < rows.rows; i++) {
            all[rows.article[i]]++;
            spared[rows.article[i]] += rows.truth[i] == rows.spam ? 1 - fn / most : 1;
        }
        Arrays.setAll(spared, unit -> spared[unit] + saved[unit] / most);
        return most * (1 - new GroupedShare(spared, all, false, CONFIDENCE).lower());
    }
}
