package org.parasift.train.internal.metrics;

import java.util.Arrays;

/**
 * Counts rows by an outcome, with a weight per article. Since a {@link Bootstrap} has a thousand rounds, the adjacent
 * rows of an article that have the same outcome are merged into one group beforehand.
 */
final class Tally {
    /** The outcome of a row that is not counted. */
    static final int SKIPPED = -1;

    private final int outcomes;
    private int groups;

    /** The article, the outcome and the summed amounts of each group. */
    private final int[] article;

    private final int[] outcome;
    private final double[] amount;

    /** Counts each row once. Takes each row's outcome, which is below {@code outcomes}. */
    Tally(PredictionTable rows, int outcomes, int[] outcomeOf) {
        this(rows, outcomes, outcomeOf, ones(rows.rows));
    }

    /** Sums an amount per row instead of counting the rows. */
    Tally(PredictionTable rows, int outcomes, int[] outcomeOf, double[] amountOf) {
        this.outcomes = outcomes;
        article = new int[rows.rows];
        outcome = new int[rows.rows];
        amount = new double[rows.rows];
        int[] latest = new int[outcomes];
        Arrays.fill(latest, -1);
        for (int row = 0; row < rows.rows; row++) {
            if (outcomeOf[row] != SKIPPED) {
                add(rows.article[row], outcomeOf[row], amountOf[row], latest);
            }
        }
    }

    private static double[] ones(int length) {
        double[] ones = new double[length];
        Arrays.fill(ones, 1);
        return ones;
    }

    private void add(int ofArticle, int ofOutcome, double added, int[] latest) {
        if (latest[ofOutcome] < 0 || article[latest[ofOutcome]] != ofArticle) {
            latest[ofOutcome] = groups;
            article[groups] = ofArticle;
            outcome[groups++] = ofOutcome;
        }
        amount[latest[ofOutcome]] += added;
    }

    /** Returns the weighted total of each outcome. */
    double[] totals(double[] weight) {
        double[] totals = new double[outcomes];
        for (int group = 0; group < groups; group++) {
            totals[outcome[group]] += weight[article[group]] * amount[group];
        }
        return totals;
    }
}
