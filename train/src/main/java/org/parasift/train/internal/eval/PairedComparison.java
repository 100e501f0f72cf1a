package org.parasift.train.internal.eval;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.metrics.Baselines;
import org.parasift.train.internal.metrics.Binomial;
import org.parasift.train.internal.metrics.Bootstrap;
import org.parasift.train.internal.metrics.ConfusionMatrix;
import org.parasift.train.internal.metrics.PermutationTest;
import org.parasift.train.internal.metrics.PredictionTable;
import org.parasift.train.internal.metrics.WeightedMetrics;

/**
 * Compares two models on the same rows. One is better only if the 95% paired bootstrap interval of the F1 difference
 * excludes 0 and a permutation test gives p &lt; 0.05. Both resample whole sampling units. McNemar's test is reported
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
        WeightedMetrics first = new WeightedMetrics(rows);
        WeightedMetrics second = new WeightedMetrics(Predictions.table(labels, b, units::of));
        ToDoubleFunction<ConfusionMatrix> f1 = counts -> rows.spam < 0 ? counts.macroF1() : counts.f1(rows.spam);
        BiFunction<WeightedMetrics, double[], double[]> figures = (model, weight) -> {
            ConfusionMatrix counts = model.confusion(weight);
            return new double[] {f1.applyAsDouble(counts), model.averagePrecision(weight, counts)};
        };
        Bootstrap bootstrap = new Bootstrap(rows.articles, ROUNDS, seed, weight -> {
            double[] before = figures.apply(first, weight);
            double[] after = figures.apply(second, weight);
            return new double[] {after[0] - before[0], after[1] - before[1]};
        });
        double chance = PermutationTest.probability(rows.articles, seed, swapped -> {
            double[] own = Arrays.stream(swapped).map(one -> 1 - one).toArray();
            return f1.applyAsDouble(second.confusion(own).plus(first.confusion(swapped)))
                    - f1.applyAsDouble(first.confusion(own).plus(second.confusion(swapped)));
        });
        double[] ofA = figures.apply(first, first.once());
        double[] ofB = figures.apply(second, second.once());
        return new PairedComparison(
                a.size(),
                Example.byArticle(Predictions.examples(a)).size(),
                rows.spam < 0 ? "macro F1" : "F1 of " + Baselines.SPAM,
                new Difference(ofA[0], ofB[0], new Scores.Interval(bootstrap.low(0), bootstrap.high(0))),
                new Difference(ofA[1], ofB[1], new Scores.Interval(bootstrap.low(1), bootstrap.high(1))),
                onlyA,
                onlyB,
                Binomial.mcNemar(onlyA, onlyB),
                new Units(units.name(), rows.articles, units.count(differing)),
                chance);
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

    /** Uses the manual's name, because predictions of spam are compared by what cleaning removes. */
    private String metric() {
        return f1Name.equals("F1 of " + Baselines.SPAM) ? "spam F1" : f1Name;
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
        ObjectNode json = new ObjectMapper().createObjectNode();
        json.put("rows", rows).put("articles", articles).put("f1Name", f1Name);
        difference(json.putObject("f1"), f1);
        difference(json.putObject("averagePrecision"), averagePrecision);
        json.put("onlyA", onlyA).put("onlyB", onlyB).put("mcNemar", mcNemar);
        json.put("unit", units.name).put("units", units.all).put("unitsDiffering", units.differing);
        json.put("chance", chance);
        return json.put("sentence", sentence("A", "B"));
    }

    private static void difference(ObjectNode json, Difference difference) {
        json.put("a", difference.a()).put("b", difference.b()).put("difference", difference.value());
        json.putArray("interval95").add(difference.interval.low()).add(difference.interval.high());
    }
}
