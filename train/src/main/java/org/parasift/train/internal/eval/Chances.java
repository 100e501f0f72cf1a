package org.parasift.train.internal.eval;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.metrics.Bootstrap;
import org.parasift.train.internal.metrics.ExactBounds;
import org.parasift.train.internal.metrics.PredictionTable;

/**
 * Computes the precision-recall curve, reliability diagram and histogram of predictions. For {@code spam} and one other
 * label, they describe P(spam). For other label sets, precision and recall are micro-averaged, and calibration uses the
 * probability of the predicted label.
 */
public final class Chances {
    /** The number of equal recall steps at which the band is computed. */
    private static final int GRID = 50;

    private static final int ROUNDS = 400;
    private static final int BINS = 10;

    /** Limits rows times rounds to a second or two of work, so more rows get fewer rounds. */
    private static final long WORK = 60_000_000;

    private final PredictionTable rows;
    private final List<Chance> pairs = new ArrayList<>();
    private final List<Chance> given = new ArrayList<>();

    /** A probability, whether its label is the actual one, and the article index. */
    private record Chance(double probability, boolean hit, int article) {}

    /** The recall and precision when probabilities of at least {@code threshold} count as positive. */
    public record Point(double threshold, double recall, double precision) {}

    /** The 95% confidence interval of precision at one recall. */
    public record Band(double recall, double low, double high) {}

    /** A range of probabilities, with their mean and the fraction and number of positive rows. */
    public record Bin(double low, double high, double mean, double share, long hits, long rows) {}

    private Chances(PredictionTable rows) {
        this.rows = rows;
        for (int i = 0; i < rows.rows; i++) {
            for (int l = 0; l < rows.labels.size(); l++) {
                Chance chance = new Chance(rows.probability(i, l), rows.truth[i] == l, rows.article[i]);
                if (rows.spam < 0 || l == rows.spam) {
                    pairs.add(chance);
                }
                if (l == (rows.spam < 0 ? rows.given[i] : rows.spam)) {
                    given.add(chance);
                }
            }
        }
        pairs.sort(Comparator.comparingDouble((Chance chance) -> -chance.probability));
    }

    /** Collects predictions whose probabilities are in the order of {@code labels}. */
    public static Chances of(List<String> labels, List<Prediction> predictions) {
        return new Chances(Predictions.table(labels, predictions));
    }

    /** Returns whether the curves describe P(spam). */
    public boolean ofSpam() {
        return rows.spam >= 0;
    }

    /** Returns the fraction of positive rows. */
    public double prevalence() {
        return pairs.isEmpty() ? 0 : (double) pairs.stream().filter(Chance::hit).count() / pairs.size();
    }

    /** Returns one point per distinct probability, by ascending recall. */
    public List<Point> precisionRecall() {
        double all = pairs.stream().filter(Chance::hit).count();
        List<Point> points = new ArrayList<>();
        long hits = 0;
        for (int i = 0; i < pairs.size(); i++) {
            hits += pairs.get(i).hit ? 1 : 0;
            boolean last = i + 1 == pairs.size() || pairs.get(i + 1).probability != pairs.get(i).probability;
            if (last && all > 0) {
                points.add(new Point(pairs.get(i).probability, hits / all, (double) hits / (i + 1)));
            }
        }
        return points;
    }

    /** Returns the curve's 95% confidence band, bootstrapped by article. It has a width even if the ranking is perfect. */
    public List<Band> band(long seed) {
        int rounds = Math.clamp(WORK / Math.max(1, pairs.size()), 50, ROUNDS);
        Bootstrap bootstrap = new Bootstrap(rows.articles, rounds, seed, this::precisionAt);
        List<Band> band = new ArrayList<>();
        long articles = rows.articlesWithPositives();
        for (int g = 0; g <= GRID && rows.articles > 0; g++) {
            double low = ExactBounds.ofArticles(bootstrap.low(g), articles).low();
            band.add(new Band((double) g / GRID, low, bootstrap.high(g)));
        }
        return band;
    }

    /** Returns the precision at which recall first reaches each grid point. Tied probabilities count together. */
    private double[] precisionAt(double[] weight) {
        double all = 0;
        for (Chance chance : pairs) {
            all += chance.hit ? weight[chance.article] : 0;
        }
        double[] precision = new double[GRID + 1];
        double hits = 0;
        double seen = 0;
        int next = 0;
        for (int i = 0; i < pairs.size() && next <= GRID; i++) {
            Chance chance = pairs.get(i);
            seen += weight[chance.article];
            hits += chance.hit ? weight[chance.article] : 0;
            boolean last = i + 1 == pairs.size() || pairs.get(i + 1).probability != chance.probability;
            while (last && seen > 0 && next <= GRID && hits * GRID >= next * all) {
                precision[next++] = hits / seen;
            }
        }
        return precision;
    }

    /** Returns the non-empty bins among ten of equal width. */
    public List<Bin> reliability() {
        List<Bin> bins = new ArrayList<>();
        given.stream()
                .collect(Collectors.groupingBy(chance -> bin(chance, BINS), TreeMap::new, Collectors.toList()))
                .forEach((bin, rows) -> {
                    double sum = rows.stream().map(Chance::probability).reduce(0.0, Double::sum);
                    long hits = rows.stream().filter(Chance::hit).count();
                    int size = rows.size();
                    double low = (double) bin / BINS;
                    bins.add(new Bin(low, (bin + 1.0) / BINS, sum / size, (double) hits / size, hits, size));
                });
        return bins;
    }

    private static int bin(Chance chance, int bins) {
        return Math.min(bins - 1, (int) (chance.probability * bins));
    }

    /** Counts the positive and negative rows in bins of equal width. */
    public long[][] histogram(int bins) {
        long[][] counts = new long[2][bins];
        for (Chance chance : given) {
            counts[chance.hit ? 0 : 1][bin(chance, bins)]++;
        }
        return counts;
    }
}
