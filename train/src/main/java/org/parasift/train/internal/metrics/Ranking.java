package org.parasift.train.internal.metrics;

import java.util.Arrays;
import java.util.function.Function;

/**
 * Ranks the rows by the probability of one label. Recall changes only at the probabilities of the rows with that label,
 * the hits, so only these are sorted. Each distinct one starts a level, the highest first, and every row belongs to the
 * first level that it reaches.
 */
final class Ranking {
    private final PredictionTable rows;
    private final int levels;

    /** Twice the level of each row, plus 1 for a hit. Rows below all hits are {@link Tally#SKIPPED}. */
    private final int[] outcome;

    private final double[] totals;

    /** Takes the label's probability for each row. */
    Ranking(PredictionTable rows, int label, double[] probability) {
        this.rows = rows;
        double[] thresholds = distinctOfHits(rows.truth, label, probability);
        levels = thresholds.length;
        outcome = new int[rows.rows];
        totals = new double[2 * levels];
        for (int row = 0; row < outcome.length; row++) {
            int reached = reached(thresholds, probability[row]);
            outcome[row] = reached == 0 ? Tally.SKIPPED : 2 * (levels - reached) + (rows.truth[row] == label ? 1 : 0);
            if (reached > 0) {
                totals[outcome[row]]++;
            }
        }
    }

    /** Returns the distinct probabilities of the hits, in ascending order. */
    private static double[] distinctOfHits(int[] truth, int label, double[] probability) {
        double[] hits = new double[16];
        int size = 0;
        for (int row = 0; row < truth.length; row++) {
            if (truth[row] == label) {
                hits = size < hits.length ? hits : Arrays.copyOf(hits, 2 * size);
                hits[size++] = probability[row];
            }
        }
        Arrays.sort(hits, 0, size);
        int distinct = 0;
        for (int i = 0; i < size; i++) {
            if (distinct == 0 || hits[i] != hits[distinct - 1]) {
                hits[distinct++] = hits[i];
            }
        }
        return Arrays.copyOf(hits, distinct);
    }

    /** Counts the ascending thresholds that a probability reaches. */
    private static int reached(double[] thresholds, double probability) {
        if (thresholds.length == 0 || probability < thresholds[0]) {
            return 0;
        }
        int last = 0;
        for (int open = thresholds.length; open > 1; open -= open / 2) {
            last += thresholds[last + open / 2] <= probability ? open / 2 : 0;
        }
        return last + 1;
    }

    Curve curve() {
        return new Curve(totals);
    }

    /** Returns the curve as a thread-safe function of a weight per article. */
    Function<double[], Curve> weighted() {
        Tally tally = new Tally(rows, 2 * levels, outcome);
        return weight -> new Curve(tally.totals(weight));
    }

    /** Adds to each row's entry by how much that row raises the average precision. */
    void addEffects(double[] effects) {
        double[] byOutcome = curve().effects();
        for (int row = 0; row < effects.length; row++) {
            effects[row] += outcome[row] == Tally.SKIPPED ? 0 : byOutcome[outcome[row]];
        }
    }

    /** Returns the fraction of the spam rows above the lowest threshold that loses at most this many other rows. */
    Proportion recallLosing(double allowed) {
        return accepted(true, curve().levelsLosing(allowed));
    }

    /** Returns the fraction of the other rows above the first threshold that loses more than this many. */
    Proportion lossesBeyond(double allowed) {
        return accepted(false, curve().levelsLosing(allowed) + 1);
    }

    private Proportion accepted(boolean ofSpam, int acceptedLevels) {
        Proportion accepted = new Proportion();
        for (int row : rows.byArticle()) {
            if ((rows.truth[row] == rows.spam) == ofSpam) {
                accepted.add(rows.article[row], outcome[row] != Tally.SKIPPED && outcome[row] / 2 < acceptedLevels);
            }
        }
        return accepted;
    }
}
