package org.parasift.train.internal.metrics;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** The average precision of spam if that is one of two labels, and otherwise its mean over the labels that occur. */
public final class AveragePrecision {
    /** The labels whose probabilities are copied and ranked together. This bounds the memory for any number of labels. */
    private static final int AT_ONCE = 32;

    private final double[] byLabel;
    private final double mean;
    private final double[] effects;

    AveragePrecision(PredictionTable rows, LabelCounts counts) {
        double[] values = new double[rows.labels.size()];
        Arrays.fill(values, Double.NaN);
        double[] sums = new double[rows.rows];
        forEachRanking(rows, (ranking, label) -> {
            values[label] = ranking.curve().averagePrecision();
            ranking.addEffects(sums);
        });
        byLabel = values;
        mean = mean(values);
        long occur = Arrays.stream(values).filter(Double::isFinite).count();
        for (int row = 0; row < rows.rows && occur > 0; row++) {
            // Without its only row, a label leaves the mean.
            boolean isOnly = counts.support(rows.truth[row]) == 1 && Double.isFinite(values[rows.truth[row]]);
            sums[row] = isOnly ? (sums[row] - mean) / Math.max(1, occur - 1) : sums[row] / occur;
        }
        effects = sums;
    }

    /** Returns the metric as a thread-safe function of a weight per article. Its memory grows with rows times labels. */
    public static ToDoubleFunction<double[]> weighted(PredictionTable rows) {
        List<Function<double[], Curve>> curves = new ArrayList<>();
        forEachRanking(rows, (ranking, _) -> curves.add(ranking.weighted()));
        return weight -> {
            double[] values = new double[curves.size()];
            Arrays.setAll(values, l -> curves.get(l).apply(weight).averagePrecision());
            return mean(values);
        };
    }

    public double value() {
        return mean;
    }

    /** Returns the value of one label, or NaN if it is not part of the mean. */
    public double of(int label) {
        return byLabel[label];
    }

    /** Returns by how much each row raises the value, for the {@link Jackknife}. */
    public double[] effects() {
        return effects.clone();
    }

    /** Ranks the rows by the probability of spam. */
    static Ranking spamRanking(PredictionTable rows) {
        double[][] column = new double[1][rows.rows];
        copyColumns(rows, rows.spam, 1, column);
        return new Ranking(rows, rows.spam, column[0]);
    }

    /** Passes the ranking of each label that counts, in order and on the calling thread. */
    private static void forEachRanking(PredictionTable rows, ObjIntConsumer<Ranking> action) {
        if (rows.spam >= 0) {
            action.accept(spamRanking(rows), rows.spam);
            return;
        }
        int labels = rows.labels.size();
        double[][] columns = new double[Math.min(AT_ONCE, labels)][rows.rows];
        for (int from = 0; from < labels; from += AT_ONCE) {
            int first = from;
            int count = Math.min(AT_ONCE, labels - first);
            copyColumns(rows, first, count, columns);
            List<Ranking> rankings = IntStream.range(0, count)
                    .parallel()
                    .mapToObj(column -> new Ranking(rows, first + column, columns[column]))
                    .toList();
            for (int column = 0; column < count; column++) {
                action.accept(rankings.get(column), first + column);
            }
        }
    }

    private static void copyColumns(PredictionTable rows, int first, int count, double[][] columns) {
        for (int row = 0; row < rows.rows; row++) {
            copyRow(rows, row, first, count, columns);
        }
    }

    private static void copyRow(PredictionTable rows, int row, int first, int count, double[][] columns) {
        for (int column = 0; column < count; column++) {
            columns[column][row] = rows.probability(row, first + column);
        }
    }

    /** Returns the mean of the values that are not NaN, or 0 if there are none. */
    private static double mean(double[] values) {
        double sum = 0;
        int count = 0;
        for (double value : values) {
            if (!Double.isNaN(value)) {
                sum += value;
                count++;
            }
        }
        return count == 0 ? 0 : sum / count;
    }
}
