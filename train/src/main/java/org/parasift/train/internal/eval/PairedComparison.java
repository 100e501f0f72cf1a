package org.parasift.train.internal.eval;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.metrics.AveragePrecision;
import org.parasift.train.internal.metrics.Baselines;
import org.parasift.train.internal.metrics.Binomial;
import org.parasift.train.internal.metrics.Bootstrap;
import org.parasift.train.internal.metrics.Jackknife;
import org.parasift.train.internal.metrics.LabelCounts;
import org.parasift.train.internal.metrics.Metrics;
import org.parasift.train.internal.metrics.PermutationTest;
import org.parasift.train.internal.metrics.PredictionTable;
import org.parasift.train.internal.metrics.Range;

/**
 * Compares two models on the same rows. One is better only if the 95% interval of the F1 difference
 * excludes 0 and a permutation test gives p &lt; 0.05. The interval comes from a paired bootstrap, or from the jackknife
 * for large data. All of them treat a sampling unit as a whole. McNemar's test is reported
 * but not used, because it assumes independent rows.
 *
 * @param rows the number of rows
 * @param articles the number of articles
 * @param f1Name which F1 is compared: that of {@code spam} if it is one of two labels, otherwise macro F1
 * @param f1 the F1 of both models
 * @param averagePrecision the average precision of both models
 * @param onlyA the number of rows that only the first model classifies correctly
 * @param onlyB the number of rows that only the second model classifies correctly
 * @param mcNemar the p-value of McNemar's exact test
 * @param units the sampling units
 * @param chance the p-value of the permutation test
 */
public record PairedComparison(
        int rows,
        int articles,
        String f1Name,
        Difference f1,
        Difference averagePrecision,
        long onlyA,
        long onlyB,
        double mcNemar,
        Units units,
        double chance) {
    private static final String F1_OF = "F1 of ";
    private static final int ROUNDS = 2000;
    private static final double SIGNIFICANT = 0.05;

    /**
     * The sampling unit ({@code article}, {@code site} or {@code text}), their number, and on how many the models
     * differ.
     */
    public record Units(String name, int all, int differing) {
        /** Returns whether the models disagree on enough units for a significant result. */
        public boolean enough() {
            return differing >= PermutationTest.MIN_UNITS;
        }
    }

    /** A metric of both models, with the 95% interval of {@code b - a}. */
    public record Difference(double a, double b, Scores.Interval interval) {
        /** Returns {@code b - a}. */
        public double value() {
            return b - a;
        }

        /** Returns whether the interval excludes 0. */
        public boolean clear() {
            return interval.low() > 0 || interval.high() < 0;
        }
    }

    /**
     * Compares two models' predictions for the same rows in the same order, resampling {@code units}.
     *
     * @param labels all labels, sorted, in the order of the probabilities
     */
    public static PairedComparison of(
            List<String> labels, List<Prediction> a, List<Prediction> b, SamplingUnits units, long seed) {
        long onlyA = 0;
        long onlyB = 0;
        if (a.size() != b.size() || a.isEmpty()) {
            throw new IllegalArgumentException(a.size() + " and " + b.size() + " predictions");
        }
        List<Example> differing = new ArrayList<>();
        for (int i = 0; i < a.size(); i++) {
            Example row = a.get(i).example();
            if (!row.equals(b.get(i).example())) {
                throw new IllegalArgumentException("row " + i + " is not the same");
            }
            onlyA += b.get(i).isWrong() && !a.get(i).isWrong() ? 1 : 0;
            onlyB += a.get(i).isWrong() && !b.get(i).isWrong() ? 1 : 0;
            if (!a.get(i).label().equals(b.get(i).label())) {
                differing.add(row);
            }
        }
        PredictionTable rows = Predictions.table(labels, a, units::of);
        Metrics first = new Metrics(rows);
        Metrics second = new Metrics(Predictions.table(labels, b, units::of));
        List<Range> ranges = Jackknife.suits(rows) ? byJackknife(first, second) : byBootstrap(first, second, seed);
        return new PairedComparison(
                a.size(),
                Example.byArticle(Predictions.examples(a)).size(),
                rows.spam < 0 ? "macro F1" : F1_OF + Baselines.SPAM,
                difference(f1(rows, first.counts), f1(rows, second.counts), ranges.get(0)),
                difference(first.averagePrecision.value(), second.averagePrecision.value(), ranges.get(1)),
                onlyA,
                onlyB,
                Binomial.mcNemar(onlyA, onlyB),
                new Units(units.name(), rows.articles, units.count(differing)),
                permutationTest(rows, second.rows, seed));
    }

    private static double f1(PredictionTable rows, LabelCounts counts) {
        return rows.spam < 0 ? counts.macroF1() : counts.f1(rows.spam);
    }

    private static Difference difference(double a, double b, Range range) {
        return new Difference(a, b, new Scores.Interval(range.low(), range.high()));
    }

    /** Returns the intervals of the differences in F1 and in average precision. */
    private static List<Range> byBootstrap(Metrics a, Metrics b, long seed) {
        Function<double[], LabelCounts> countsOfA = LabelCounts.weighted(a.rows);
        Function<double[], LabelCounts> countsOfB = LabelCounts.weighted(b.rows);
        ToDoubleFunction<double[]> precisionOfA = AveragePrecision.weighted(a.rows);
        ToDoubleFunction<double[]> precisionOfB = AveragePrecision.weighted(b.rows);
        Bootstrap bootstrap = new Bootstrap(a.rows.articles, ROUNDS, seed, weight -> new double[] {
            f1(b.rows, countsOfB.apply(weight)) - f1(a.rows, countsOfA.apply(weight)),
            precisionOfB.applyAsDouble(weight) - precisionOfA.applyAsDouble(weight)
        });
        return List.of(bootstrap.range(0), bootstrap.range(1));
    }

    /** Returns the same intervals as {@link #byBootstrap}. */
    private static List<Range> byJackknife(Metrics a, Metrics b) {
        return List.of(
                Jackknife.interval(
                        a.rows, f1(b.rows, b.counts) - f1(a.rows, a.counts), minus(f1Effects(b), f1Effects(a))),
                Jackknife.interval(
                        a.rows,
                        b.averagePrecision.value() - a.averagePrecision.value(),
                        minus(b.averagePrecision.effects(), a.averagePrecision.effects())));
    }

    private static double[] f1Effects(Metrics of) {
        return of.rows.spam < 0 ? of.counts.macroF1Effects(of.rows) : of.counts.f1Effects(of.rows, of.rows.spam);
    }

    private static double[] minus(double[] values, double[] subtracted) {
        double[] differences = new double[values.length];
        for (int i = 0; i < values.length; i++) {
            differences[i] = values[i] - subtracted[i];
        }
        return differences;
    }

    private static double permutationTest(PredictionTable a, PredictionTable b, long seed) {
        Function<double[], LabelCounts> first = LabelCounts.weighted(a);
        Function<double[], LabelCounts> second = LabelCounts.weighted(b);
        double[] ones = new double[a.articles];
        Arrays.fill(ones, 1);
        return PermutationTest.probability(a.articles, seed, swapped -> {
            double[] own = minus(ones, swapped);
            return f1(a, second.apply(own).plus(first.apply(swapped)))
                    - f1(a, first.apply(own).plus(second.apply(swapped)));
        });
    }

    /** Gives the user's name to the label that was compared as {@code spam}, if there is one. */
    public PairedComparison withSpamNamed(String label) {
        String name = f1Name.startsWith(F1_OF) ? F1_OF + label : f1Name;
        return new PairedComparison(rows, articles, name, f1, averagePrecision, onlyA, onlyB, mcNemar, units, chance);
    }

    /** Returns whether one model is significantly better. */
    public boolean isClear() {
        return units.enough() && f1.clear() && chance < SIGNIFICANT;
    }

    /** States which model is better, or how much more data could decide it. */
    public String sentence(String nameA, String nameB) {
        if (units.differing == 0) {
            return nameA + " and " + nameB + " make the same prediction for every row.";
        }
        if (!units.enough()) {
            return "Undecided: " + nameA + " and " + nameB + " differ on " + count(units.differing) + "; at least "
                    + PermutationTest.MIN_UNITS + " are needed to show which is better.";
        }
        double lead = f1.value();
        String better = lead > 0 ? nameB : nameA;
        if (isClear()) {
            return better + " is better than " + (lead > 0 ? nameA : nameB) + ": the 95% interval of the difference in "
                    + metric()
                    + " excludes 0, and a permutation test by " + units.name + " gives p = "
                    + NumberFormats.score(chance) + ".";
        }
        long needed = needed();
        return "Undecided: " + count(units.all) + " do not show which is better"
                + (needed > units.all
                        ? "; confirming " + better + "'s lead in " + metric() + " would take about " + needed + "."
                        : ".");
    }

    /** Returns the name of the F1 as the manual has it, such as {@code spam F1}. */
    public String metric() {
        return f1Name.startsWith(F1_OF) ? f1Name.substring(F1_OF.length()) + " F1" : f1Name;
    }

    private String count(int number) {
        return number + " " + units.name + (number == 1 ? "" : "s");
    }

    /** Estimates, to two digits, the units needed for an interval as narrow as the lead; 0 if there is no lead. */
    private long needed() {
        double ratio = (f1.interval.high() - f1.interval.low()) / 2 / Math.abs(f1.value());
        double needed = units.all * ratio * ratio;
        if (!(needed < Integer.MAX_VALUE)) {
            return 0;
        }
        double unit = Math.max(1, Math.pow(10, Math.floor(Math.log10(needed)) - 1));
        return Math.round(Math.ceil(needed / unit) * unit);
    }

    /** Returns the result as JSON with a stable key order. */
    public ObjectNode toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("rows", rows).put("articles", articles).put("f1Name", f1Name);
        add(json.putObject("f1"), f1);
        add(json.putObject("averagePrecision"), averagePrecision);
        json.put("onlyA", onlyA).put("onlyB", onlyB).put("mcNemar", mcNemar);
        json.put("unit", units.name).put("units", units.all).put("unitsDiffering", units.differing);
        json.put("chance", chance);
        return json.put("sentence", sentence("A", "B"));
    }

    private static void add(ObjectNode json, Difference difference) {
        json.put("a", difference.a()).put("b", difference.b()).put("difference", difference.value());
        json.putArray("interval95").add(difference.interval.low()).add(difference.interval.high());
    }
}
