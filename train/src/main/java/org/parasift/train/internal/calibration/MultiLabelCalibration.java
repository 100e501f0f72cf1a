package org.parasift.train.internal.calibration;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.math.weights.FixedThresholds;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.parts.multilabel.LabelRule;
import org.parasift.train.internal.solver.IsotonicRegression;
import org.parasift.train.internal.solver.PlattScaling;

/**
 * Converts the raw scores of one-vs-rest models to log-odds, and selects their threshold on held-out scores.
 *
 * <p>One-vs-rest models underrate rare labels, but a rare label has too few examples to choose a threshold of its own.
 * The thresholds therefore lie on a line that falls with the rarity of the label. A grid search finds the line with the
 * highest mean of micro and macro F1. Each label's score is then shifted by its part of that line, so that one threshold
 * serves all labels, and Platt scaling converts the shifted scores to log-odds.
 *
 * @param slope multiplies every raw score
 * @param offsets is then added, by label
 * @param rule selects labels from the results
 * @param curve corrects the probabilities, if there is enough data for isotonic regression
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record MultiLabelCalibration(double slope, double[] offsets, LabelRule rule, Calibration.Curve curve) {
    /** The grid, in units of half the distance between the median scores of labels that apply and that do not. */
    private static final double THRESHOLD_STEP = 0.05;

    private static final int THRESHOLD_STEPS = 16;
    private static final double BONUS_STEP = 0.1;
    private static final int BONUS_STEPS = 10;

    /** Subtracted from the objective per unit of distance from the grid's centre, which decides ties on small data. */
    private static final double PENALTY = 0.002;

    /** If fewer texts than this fraction have no label, every prediction gets at least one. */
    private static final double FEW_UNLABELLED = 0.01;

    /** The most scores that the medians and Platt scaling are estimated from. */
    private static final int MAX_SAMPLE = 500_000;

    /** With fewer labels that apply, isotonic regression would overfit. */
    private static final int ENOUGH_FOR_ISOTONIC = 300;

    /**
     * Fits the calibration.
     *
     * @param support the number of training texts with each label
     */
    public static MultiLabelCalibration fit(HeldOutLabelScores heldOut, int[] support) {
        long unlabelled =
                heldOut.actual().stream().filter(labels -> labels.length == 0).count();
        boolean atLeastOne = unlabelled < FEW_UNLABELLED * heldOut.size();
        double[] noShift = new double[support.length];
        Sample raw = Sample.of(heldOut, noShift);
        double high = raw.median(true);
        double low = raw.median(false);
        if (!(high > low)) {
            // The held-out scores say nothing, so the trainer's own decision boundary stays.
            return new MultiLabelCalibration(1, noShift, new LabelRule(0, atLeastOne), Calibration.NONE);
        }
        Line line = bestLine(heldOut, rarity(support), (high + low) / 2, (high - low) / 2, atLeastOne);
        Sample shifted = Sample.of(heldOut, line.shifts());
        Calibration.Platt platt = shifted.platt(line.threshold());
        double[] offsets = Arrays.stream(line.shifts())
                .map(shift -> platt.slope() * shift + platt.intercept())
                .toArray();
        double threshold = platt.slope() * line.threshold() + platt.intercept();
        return new MultiLabelCalibration(
                platt.slope(), offsets, new LabelRule(threshold, atLeastOne), shifted.isotonic(platt));
    }

    /** Returns a copy whose rule has thresholds of the user's. */
    public MultiLabelCalibration with(FixedThresholds fixed) {
        return new MultiLabelCalibration(slope, offsets, rule.withFixed(fixed), curve);
    }

    /** Returns the indices of the labels that raw scores select. */
    public int[] select(float[] raw) {
        double[] scores = new double[raw.length];
        Arrays.setAll(scores, label -> score(raw, label));
        return rule.select(scores, this::probability);
    }

    /** Returns the probability of the label with this index. */
    public double probability(float[] raw, int label) {
        return probability(score(raw, label));
    }

    private double probability(double score) {
        return curve.apply(Logistic.of(score));
    }

    private double score(float[] raw, int label) {
        return slope * raw[label] + offsets[label];
    }

    /** Returns 0 for the most frequent label and 1 for a label with one text, on a logarithmic scale. */
    private static double[] rarity(int[] support) {
        double logMax = StrictMath.log(Math.max(2, Arrays.stream(support).max().orElse(0)));
        return Arrays.stream(support)
                .mapToDouble(texts -> 1 - StrictMath.log(Math.max(1, texts)) / logMax)
                .toArray();
    }

    private record Line(double[] shifts, double threshold, double objective) {}

    private static Line bestLine(
            HeldOutLabelScores heldOut, double[] rarity, double centre, double unit, boolean atLeastOne) {
        double[] thresholds = new double[2 * THRESHOLD_STEPS + 1];
        Arrays.setAll(thresholds, i -> centre + unit * THRESHOLD_STEP * (i - THRESHOLD_STEPS));
        List<Line> lines = IntStream.rangeClosed(0, BONUS_STEPS)
                .parallel()
                .mapToObj(step -> {
                    double bonus = step * BONUS_STEP;
                    double[] shifts =
                            Arrays.stream(rarity).map(of -> unit * bonus * of).toArray();
                    return bestLine(
                            new ThresholdSweep(heldOut, shifts, thresholds, atLeastOne), bonus, shifts, thresholds);
                })
                .toList();
        return Collections.max(lines, Comparator.comparingDouble(Line::objective));
    }

    /** Returns the best of the lines that differ only in their threshold. */
    private static Line bestLine(ThresholdSweep sweep, double bonus, double[] shifts, double[] thresholds) {
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < thresholds.length; i++) {
            double distance = bonus + THRESHOLD_STEP * Math.abs(i - THRESHOLD_STEPS);
            lines.add(new Line(shifts, thresholds[i], sweep.meanOfMicroAndMacroF1(i) - PENALTY * distance));
        }
        return Collections.max(lines, Comparator.comparingDouble(Line::objective));
    }

    /** The finite, shifted scores of evenly spaced texts, and whether each label applies. */
    private record Sample(double[] scores, boolean[] applies) {
        static Sample of(HeldOutLabelScores heldOut, double[] shifts) {
            int labels = shifts.length;
            int texts = Math.min(heldOut.size(), Math.max(1, MAX_SAMPLE / labels));
            double[] scores = new double[texts * labels];
            boolean[] applies = new boolean[scores.length];
            int size = 0;
            for (int i = 0; i < texts; i++) {
                int text = (int) ((long) i * heldOut.size() / texts);
                float[] row = heldOut.scores().get(text);
                for (int label = 0; label < labels; label++) {
                    if (Float.isFinite(row[label])) {
                        scores[size] = row[label] + shifts[label];
                        applies[size++] = heldOut.applies(text, label);
                    }
                }
            }
            return new Sample(Arrays.copyOf(scores, size), Arrays.copyOf(applies, size));
        }

        /** Returns the median score of the labels that apply, or of the others; NaN if there are none. */
        double median(boolean ofApplying) {
            double[] sorted = IntStream.range(0, scores.length)
                    .filter(i -> applies[i] == ofApplying)
                    .mapToDouble(i -> scores[i])
                    .sorted()
                    .toArray();
            return sorted.length == 0 ? Double.NaN : sorted[sorted.length / 2];
        }

        /** Fits Platt scaling. If higher scores are not more often correct, the threshold just gets even odds. */
        Calibration.Platt platt(double threshold) {
            try {
                return PlattScaling.fit(scores, applies);
            } catch (IllegalArgumentException e) {
                return new Calibration.Platt(1, -threshold);
            }
        }

        /** Corrects Platt scaling, which the many labels that clearly do not apply make too steep near the threshold. */
        Calibration.Curve isotonic(Calibration.Platt platt) {
            if (IntStream.range(0, applies.length).filter(i -> applies[i]).count() < ENOUGH_FOR_ISOTONIC) {
                return Calibration.NONE;
            }
            double[] probabilities = Arrays.stream(scores)
                    .map(score -> Logistic.of(platt.slope() * score + platt.intercept()))
                    .toArray();
            return IsotonicRegression.fit(probabilities, applies);
        }
    }
}
