package org.parasift.train.internal.eval;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Counts the positive and negative rows that each threshold selects, in total and by sampling unit. For cleaning, spam is
 * positive, and a selected row is dropped.
 */
public final class ThresholdCounts {
    /** The confidence level of all bounds. */
    static final double CONFIDENCE = 0.95;

    /** Folds of the cross-validation that estimates what the cheapest threshold saves. */
    private static final int PARTS = 10;

    private final Row[] rows;

    /** The unit of each row, numbered from 0 in the order of the rows. */
    private final int[] unitOf;

    /** Whether each row is the first of its unit. */
    private final boolean[] isFirst;

    /** Whether the bounds use only those rows, which are independent. */
    private final boolean boundsFirstRows;

    private final int units;
    final double[] thresholds;

    /** The positive and negative rows that each threshold selects. */
    final long[] truePositives;

    final long[] falsePositives;
    private long positives;

    /**
     * A labelled row.
     *
     * @param reached the number of thresholds that select it, which are the loosest ones
     * @param unit identifies its sampling unit
     */
    public record Row(boolean isPositive, int reached, int unit) {}

    /**
     * Counts rows at each threshold.
     *
     * @param thresholds from the loosest to the strictest
     * @param boundsFirstRows whether the first row of each unit stands for it in the bounds. That allows the exact binomial bound,
     *     which is far tighter if most units have only one row.
     */
    public ThresholdCounts(List<Row> all, double[] thresholds, boolean boundsFirstRows) {
        this.rows = all.toArray(Row[]::new);
        this.unitOf = new int[rows.length];
        this.isFirst = new boolean[rows.length];
        this.boundsFirstRows = boundsFirstRows;
        this.thresholds = thresholds;
        this.truePositives = new long[thresholds.length];
        this.falsePositives = new long[thresholds.length];
        Map<Integer, Integer> numbers = new HashMap<>();
        for (int i = 0; i < rows.length; i++) {
            isFirst[i] = !numbers.containsKey(rows[i].unit);
            unitOf[i] = numbers.computeIfAbsent(rows[i].unit, _ -> numbers.size());
            positives += isPositive(i) ? 1 : 0;
            for (int t = 0; t < rows[i].reached; t++) {
                (isPositive(i) ? truePositives : falsePositives)[t]++;
            }
        }
        this.units = numbers.size();
    }

    private boolean isPositive(int row) {
        return rows[row].isPositive;
    }

    private boolean selects(int t, int row) {
        return t < rows[row].reached;
    }

    long positives() {
        return positives;
    }

    long negatives() {
        return rows.length - positives;
    }

    int last() {
        return thresholds.length - 1;
    }

    /** Returns the number of rows that a threshold selects. */
    long selected(int t) {
        return truePositives[t] + falsePositives[t];
    }

    /** Returns the fraction of the negative rows that a threshold does not select: for cleaning, the on-topic recall. */
    double kept(int t) {
        return 1 - (double) falsePositives[t] / negatives();
    }

    double recall(int t) {
        return (double) truePositives[t] / positives;
    }

    /** Returns the precision at a threshold, or 1 if it selects nothing. */
    double precision(int t) {
        return selected(t) == 0 ? 1 : (double) truePositives[t] / selected(t);
    }

    /** Returns the bound on the mean of {@link #kept} per unit. */
    GroupedShare keptShare(int t) {
        return share(i -> isPositive(i) || selects(t, i) ? 0 : 1, i -> isPositive(i) ? 0 : 1, CONFIDENCE);
    }

    /** Returns the bound on the mean recall of the units that have a positive row. */
    GroupedShare recallShare(int t) {
        return share(i -> isPositive(i) && selects(t, i) ? 1 : 0, i -> isPositive(i) ? 1 : 0, CONFIDENCE);
    }

    /** Returns the bound on the mean precision of the units that have a selected row. */
    GroupedShare precisionShare(int t, double confidence) {
        return share(i -> isPositive(i) && selects(t, i) ? 1 : 0, i -> selects(t, i) ? 1 : 0, confidence);
    }

    private GroupedShare share(IntToDoubleFunction hits, IntToDoubleFunction all, double confidence) {
        return boundsFirstRows
                ? new GroupedShare(ofFirstRows(hits), ofFirstRows(all), true, confidence)
                : new GroupedShare(byUnit(hits), byUnit(all), rows.length == units, confidence);
    }

    private double[] ofFirstRows(IntToDoubleFunction value) {
        return byUnit(i -> isFirst[i] ? value.applyAsDouble(i) : 0);
    }

    /** Sums a value over the rows of each unit. */
    private double[] byUnit(IntToDoubleFunction value) {
        double[] sums = new double[units];
        for (int i = 0; i < rows.length; i++) {
            sums[unitOf[i]] += value.applyAsDouble(i);
        }
        return sums;
    }

    /** Returns the cheapest threshold on all units outside a fold, or the strictest in a tie. */
    int cheapest(double fp, double fn, int leftOut) {
        double[] cost = new double[thresholds.length];
        for (int i = 0; i < rows.length; i++) {
            for (int t = 0; t < thresholds.length && unitOf[i] % PARTS != leftOut; t++) {
                cost[t] += selects(t, i) ? (isPositive(i) ? 0 : fp) : isPositive(i) ? fn : 0;
            }
        }
        int best = last();
        for (int t = best; t >= 0; t--) {
            best = cost[t] < cost[best] ? t : best;
        }
        return best;
    }

    /** Returns each unit's saving over selecting nothing, at the threshold that is cheapest for the other folds. */
    double[] saved(double fp, double fn) {
        int[] chosen =
                IntStream.range(0, PARTS).map(part -> cheapest(fp, fn, part)).toArray();
        return byUnit(i -> selects(chosen[unitOf[i] % PARTS], i) ? (isPositive(i) ? fn : -fp) : 0);
    }

    /** Returns an approximate upper bound on the mean over units of the cost per row. */
    double highestCost(double[] saved, double fp, double fn) {
        double most = Math.max(fp, fn);
        double[] spared = byUnit(i -> isPositive(i) ? 1 - fn / most : 1);
        Arrays.setAll(spared, unit -> spared[unit] + saved[unit] / most);
        return most * (1 - new GroupedShare(spared, byUnit(i -> 1), false, CONFIDENCE).lower());
    }
}
