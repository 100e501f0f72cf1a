package org.parasift.builder.network;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.parts.network.Dense;
import org.parasift.classify.internal.parts.network.ForwardPass;
import org.parasift.classify.internal.parts.network.Layers;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.template.TemplateThresholds;
import org.parasift.classify.internal.score.Output;
import org.parasift.features.internal.network.Input;
import org.parasift.features.internal.network.RowSum;
import org.parasift.train.internal.fit.TooFewRowsException;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.internal.solver.PlattScaling;

/** The calibration, thresholds and offsets of a network, selected on drawn articles of sites that it has not seen. */
record NetworkThresholds(
        Calibration.Platt calibration, DecisionPolicy policy, Network.Offsets offsets, TemplateThresholds templates) {
    /** Beyond this number of units, a site counts by the square root. */
    private static final double FULL_WEIGHT_UNITS = 100;

    /** A unit with the score of a network that has not seen its site. */
    record Scored(Sample sample, Sample.Unit unit, double logOdds) {
        boolean has(Input input) {
            return unit.inputs().numbers()[input.ordinal()] > 0;
        }

        boolean isEnglish() {
            return !has(Input.LAYOUT_OTHER_LANGUAGE);
        }

        boolean isLine() {
            return sample.source() == Sample.Source.DRAWN
                    && !has(Input.LAYOUT_ATTACHED)
                    && !has(Input.LAYOUT_FLATTENED);
        }
    }

    /** Scores the labelled units of drawn articles. */
    static List<Scored> score(Network network, List<Sample> samples) {
        ForwardPass pass = new ForwardPass(network.layers());
        RowSum embeddings = new RowSum(network.embeddings());
        List<Scored> scored = new ArrayList<>();
        for (Sample sample : samples) {
            if (sample.source() != Sample.Source.DRAWN && sample.source() != Sample.Source.DRAWN_FLATTENED) {
                continue;
            }
            List<Sample.Unit> units = sample.units();
            for (int i = 0; i < units.size(); i++) {
                network.embed(units.get(i).inputs(), embeddings, pass.input(i));
            }
            pass.run(units.size(), state -> {});
            for (int i = 0; i < units.size(); i++) {
                if (units.get(i).weight() > 0) {
                    scored.add(new Scored(sample, units.get(i), pass.output(i, Output.SPAM)));
                }
            }
        }
        return scored;
    }

    static NetworkThresholds select(List<Scored> heldOut, Settings settings) {
        List<Scored> lines = where(heldOut, Scored::isLine);
        if (lines.stream().map(row -> row.unit.spam() >= 0.5).distinct().count() < 2) {
            throw new TooFewRowsException("the held-out sites have no randomly selected articles with both labels");
        }
        Calibration.Platt fitted = calibrate(lines);
        Calibration.Platt platt =
                new Calibration.Platt(fitted.slope(), fitted.intercept() + settings.number("network.offset"));
        double lowest = settings.number("network.min-drop-threshold");
        double floor = (StrictMath.log(lowest / (1 - lowest)) - platt.intercept()) / platt.slope();
        ToDoubleFunction<Scored> byLine = row -> row.unit.spam() < 0.5 ? 1 : 0;
        ToDoubleFunction<Scored> byCharacter = row -> row.unit.story();
        double english = Math.max(
                floor,
                threshold(where(lines, Scored::isEnglish), byLine, settings.number("network.english.target-recall")));
        double other = threshold(
                where(lines, row -> !row.isEnglish()),
                byLine,
                settings.number("network.other-languages.target-recall"));
        double flattened = threshold(
                where(heldOut, row -> row.sample.source() == Sample.Source.DRAWN_FLATTENED),
                byCharacter,
                settings.number("network.flattened.target-recall"));
        double drop = Math.rint(10_000 * platt.apply(Logistic.of(english))) / 10_000;
        Network.Offsets offsets = new Network.Offsets(
                (float) Math.min(0, english - other),
                (float) Math.min(settings.number("network.flattened.max-offset"), english - flattened),
                settings.floatNumber("network.attached.offset"));
        double review = Math.min(drop, settings.number("calibration.review-threshold"));
        TemplateThresholds templates = new TemplateThresholds(
                settings.number("network.templates.footer-threshold"),
                settings.number("network.templates.outside-threshold"),
                settings.number("network.templates.inside-threshold"));
        return new NetworkThresholds(platt, new DecisionPolicy(NewsExamples.SPAM, review, drop), offsets, templates);
    }

    /** Folds the calibration into a copy of a network, so that its scores are the log-odds of the reported probabilities. */
    Network calibrated(Network network) {
        float slope = (float) calibration.slope();
        Layers layers = network.layers();
        return new Network(
                network.vectors(),
                network.embeddings(),
                new Layers(
                        layers.input(),
                        calibrated(layers.alone(), 0),
                        layers.recurrent(),
                        calibrated(layers.output(), Output.SPAM.ordinal())),
                new Network.Offsets(
                        slope * offsets.otherLanguage(), slope * offsets.flattened(), slope * offsets.attached()));
    }

    private Dense calibrated(Dense layer, int output) {
        float[][] weights = Arrays.stream(layer.weights()).map(float[]::clone).toArray(float[][]::new);
        for (float[] row : weights) {
            row[output] *= (float) calibration.slope();
        }
        float[] bias = layer.bias().clone();
        bias[output] = (float) (calibration.slope() * bias[output] + calibration.intercept());
        return new Dense(weights, bias);
    }

    /** Returns the manifest entries with the metrics of held-out lines at the drop threshold. */
    Map<String, String> scores(List<Scored> heldOut) {
        List<Scored> lines = where(heldOut, Scored::isLine);
        Counts all = count(lines);
        return Map.of(
                "scores.heldOut", "site, one fold, any topic, randomly selected articles",
                "scores.f1.spam", String.format(Locale.ROOT, "%.4f", all.f1()),
                "scores.kept", String.format(Locale.ROOT, "%.4f", all.recall()),
                "scores.set.english-articles",
                        count(where(lines, Scored::isEnglish)).toString(),
                "scores.set.other-languages",
                        count(where(lines, row -> !row.isEnglish())).toString());
    }

    private record Counts(long spam, long removed, long story, long lost) {
        double f1() {
            return 2.0 * removed / Math.max(1, spam + removed + lost);
        }

        double recall() {
            return 1 - (double) lost / Math.max(1, story);
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "spam F1 %.3f, on-topic recall %.4f", f1(), recall());
        }
    }

    private Counts count(List<Scored> lines) {
        List<Scored> spam = where(lines, row -> row.unit.spam() >= 0.5);
        int removed = where(spam, this::drops).size();
        return new Counts(
                spam.size(),
                removed,
                lines.size() - spam.size(),
                where(lines, this::drops).size() - removed);
    }

    private boolean drops(Scored row) {
        return calibration.apply(Logistic.of(row.logOdds + offsets.of(row.unit.inputs()))) >= policy.drop();
    }

    private static List<Scored> where(List<Scored> rows, Predicate<Scored> test) {
        return rows.stream().filter(test).toList();
    }

    private static Calibration.Platt calibrate(List<Scored> lines) {
        boolean[] isSpam = new boolean[lines.size()];
        for (int i = 0; i < isSpam.length; i++) {
            isSpam[i] = lines.get(i).unit.spam() >= 0.5;
        }
        return PlattScaling.fit(lines.stream().mapToDouble(Scored::logOdds).toArray(), isSpam);
    }

    /** Averages several quantiles, because only about ten lines of story lie beyond any one of them. */
    private static double threshold(List<Scored> rows, ToDoubleFunction<Scored> story, double recall) {
        return DoubleStream.of(0.5, 0.75, 1, 1.25, 1.5)
                .map(factor -> quantile(rows, story, factor * (1 - recall)))
                .average()
                .orElseThrow();
    }

    /** Returns the log-odds above which the units hold a fraction of the story, as {@code story} measures it. */
    private static double quantile(List<Scored> rows, ToDoubleFunction<Scored> story, double fraction) {
        Map<String, Long> perSite =
                rows.stream().collect(Collectors.groupingBy(row -> row.sample.site(), Collectors.counting()));
        ToDoubleFunction<Scored> loss = row -> story.applyAsDouble(row)
                * Math.min(1, Math.sqrt(FULL_WEIGHT_UNITS / perSite.getOrDefault(row.sample.site(), 1L)));
        double permitted = fraction * rows.stream().mapToDouble(loss).sum();
        for (Scored row : rows.stream()
                .sorted(Comparator.comparingDouble(Scored::logOdds).reversed())
                .toList()) {
            permitted -= loss.applyAsDouble(row);
            if (permitted < 0) {
                return row.logOdds;
            }
        }
        return Double.NEGATIVE_INFINITY;
    }
}
