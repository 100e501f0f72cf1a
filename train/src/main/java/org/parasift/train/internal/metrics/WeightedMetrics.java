package org.parasift.train.internal.metrics;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * Computes metrics with a weight per article: 1 for the observed data, or the counts of a {@link Bootstrap} round. Since there are a
 * thousand rounds, rows are sorted by probability and summed by article only once.
 */
public final class WeightedMetrics {
    /** The on-topic recall at which spam recall is reported. */
    public static final double KEEP = 0.995;

    /** The number of bins for the calibration error. */
    private static final int BINS = 10;

    private final PredictionTable rows;

    /** One per label, or only for spam if it is one of two labels. */
    private final List<Ranking> rankings = new ArrayList<>();

    /** Groups of an article's rows with the same actual and predicted label. */
    private final Groups outcomes;

    /** Rows of one article whose probability falls into the same bin. */
    private final Groups bins;

    /** The summed probabilities and hits of each group in {@link #bins}. */
    private final double[] probabilities;

    private final double[] hits;

    public WeightedMetrics(PredictionTable rows) {
        this.rows = rows;
        int labels = rows.labels.size();
        for (int l = 0; l < labels; l++) {
            rankings.add(new Ranking(rows, l, rows.spam >= 0 && l != rows.spam ? 0 : rows.rows));
        }
        outcomes = new Groups(rows, labels * labels, i -> rows.truth[i] * labels + rows.given[i]);
        bins = new Groups(rows, BINS, i -> Math.min(BINS - 1, (int) (rows.probability[measuredLabel(i)][i] * BINS)));
        probabilities = new double[bins.size];
        hits = new double[bins.size];
        for (int i = 0; i < rows.rows; i++) {
            probabilities[bins.of[i]] += rows.probability[measuredLabel(i)][i];
            hits[bins.of[i]] += rows.truth[i] == measuredLabel(i) ? 1 : 0;
        }
    }

    /** Returns the label whose calibration is measured: spam, or else the predicted label. */
    private int measuredLabel(int row) {
        return rows.spam >= 0 ? rows.spam : rows.given[row];
    }

    /** Returns a weight of 1 for each article. */
    public double[] once() {
        double[] once = new double[rows.articles];
        Arrays.fill(once, 1);
        return once;
    }

    public ConfusionMatrix confusion(double[] weight) {
        int labels = rows.labels.size();
        long[] count = new long[labels * labels];
        for (int g = 0; g < outcomes.size; g++) {
            count[outcomes.value[g]] += outcomes.rows[g] * (long) weight[outcomes.article[g]];
        }
        return new ConfusionMatrix(labels, count);
    }

    /**
     * Returns the average precision of spam, or else the mean over the labels that occur. Both arguments use the same
     * weights.
     */
    public double averagePrecision(double[] weight, ConfusionMatrix confusion) {
        if (rows.spam >= 0) {
            return Math.max(0, averagePrecision(rows.spam, weight, confusion));
        }
        double sum = 0;
        int occur = 0;
        for (int l = 0; l < rows.labels.size(); l++) {
            double one = averagePrecision(l, weight, confusion);
            if (one >= 0) {
                sum += one;
                occur++;
            }
        }
        return occur == 0 ? 0 : sum / occur;
    }

    /** Rows of equal probability count together; -1 if the label does not occur. */
    public double averagePrecision(int label, double[] weight, ConfusionMatrix confusion) {
        Ranking ranked = rankings.get(label);
        double found = 0;
        double seen = 0;
        double sum = 0;
        double tied = 0;
        for (int r = 0; r < ranked.counted; r++) {
            double w = weight[ranked.article[r]];
            seen += w * ranked.rows[r];
            tied += w * ranked.hits[r];
            if (tied > 0 && ranked.last[r]) {
                found += tied;
                sum += tied * found / seen;
                tied = 0;
            }
        }
        // Any remaining hits are among the least probable rows, so no loop is needed.
        double all = confusion.support(label);
        sum += all == 0 ? 0 : (all - found) * all / confusion.rows();
        return all == 0 ? -1 : sum / all;
    }

    /** The lowest probability classified as spam (above 1 if none is) and its spam recall (0 if there is no spam). */
    public record Threshold(double from, double recall) {}

    /**
     * Returns the lowest threshold with an on-topic recall of {@code share}, given the confusion matrix for {@code
     * weight}.
     */
    public Threshold keeping(double share, double[] weight, ConfusionMatrix confusion) {
        Ranking ranked = rankings.get(rows.spam);
        long all = confusion.support(rows.spam);
        double may = confusion.support(1 - rows.spam) * (1 - share) + 1e-9;
        double found = 0;
        double lost = 0;
        double from = Math.nextUp(1.0);
        double recall = 0;
        for (int r = 0; r < ranked.size && lost <= may; r++) {
            double w = weight[ranked.article[r]];
            found += w * ranked.hits[r];
            lost += w * (ranked.rows[r] - ranked.hits[r]);
            if (ranked.last[r] && lost <= may) {
                from = ranked.probability[r];
                recall = all == 0 ? 0 : found / all;
            }
        }
        return new Threshold(from, recall);
    }

    /** Returns the expected calibration error over bins of equal width, for spam or else the predicted label. */
    public double calibrationError(double[] weight) {
        double[] difference = new double[BINS];
        double all = 0;
        for (int g = 0; g < bins.size; g++) {
            double w = weight[bins.article[g]];
            difference[bins.value[g]] += w * (probabilities[g] - hits[g]);
            all += w * bins.rows[g];
        }
        return all == 0 ? 0 : Arrays.stream(difference).map(Math::abs).sum() / all;
    }

    /** Rows by a label's probability, the most probable first. Those of one article that are equally probable are one entry. */
    private static final class Ranking {
        int size;
        final double[] probability;
        final int[] article;

        /** The number of rows in each entry, and of those with the label. */
        final int[] rows;

        final int[] hits;

        /** Whether the next entry is less probable. */
        final boolean[] last;

        /** The number of entries up to the last hit that is not among the least probable rows. */
        int counted;

        Ranking(PredictionTable table, int label, int count) {
            probability = new double[count];
            article = new int[count];
            rows = new int[count];
            hits = new int[count];
            last = new boolean[count];
            double[] of = table.probability[label];
            int before = -1;
            boolean hit = false;
            for (int row : RadixSort.descending(of, count)) {
                boolean tied = before >= 0 && of[row] == of[before];
                if (!tied || table.article[row] != table.article[before]) {
                    probability[size] = of[row];
                    article[size++] = table.article[row];
                }
                if (!tied && before >= 0) {
                    last[size - 2] = true;
                    counted = hit ? size - 1 : counted;
                    hit = false;
                }
                rows[size - 1]++;
                hits[size - 1] += table.truth[row] == label ? 1 : 0;
                hit |= table.truth[row] == label;
                before = row;
            }
            if (size > 0) {
                last[size - 1] = true;
            }
        }
    }

    /** Groups each article's rows by value. Rows separated by another article's form separate groups. */
    private static final class Groups {
        final int size;

        /** The group of each row. */
        final int[] of;

        /** The article, value and row count of each group. */
        final int[] article;

        final int[] value;
        final int[] rows;

        Groups(PredictionTable table, int values, IntUnaryOperator valueOf) {
            of = new int[table.rows];
            article = new int[table.rows];
            value = new int[table.rows];
            rows = new int[table.rows];
            int[] latest = new int[values];
            Arrays.fill(latest, -1);
            int groups = 0;
            for (int i = 0; i < table.rows; i++) {
                int one = valueOf.applyAsInt(i);
                if (latest[one] < 0 || article[latest[one]] != table.article[i]) {
                    latest[one] = groups++;
                }
                int group = latest[one];
                of[i] = group;
                article[group] = table.article[i];
                value[group] = one;
                rows[group]++;
            }
            size = groups;
        }
    }
}
