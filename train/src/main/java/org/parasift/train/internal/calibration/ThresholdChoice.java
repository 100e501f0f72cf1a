package org.parasift.train.internal.calibration;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.eval.Predictions;
import org.parasift.train.internal.tuning.LabelOptions;

/**
 * Selects label thresholds for macro F1 on held-out folds.
 *
 * <p>A label's threshold is proportional to a power of its frequency. The exponent 0 selects the most probable label, and 1
 * treats all labels as equally frequent. Only this exponent is fitted, because a rare label has too few rows for a
 * threshold of its own.
 *
 * <p>A penalty favours the exponent 0.75 while the rarest label has few rows.
 *
 * @param predictions the held-out predictions, each fold labelled with an exponent that was selected on the others
 */
public record ThresholdChoice(LabelThresholds thresholds, List<Prediction> predictions, Optional<String> method) {

    /** The exponents are 0, 1 and the multiples of 1 / STEPS between them. */
    private static final int STEPS = 20;

    /** The bandwidth of the Gaussian kernel that averages the scores of neighbouring exponents. */
    private static final double BANDWIDTH = 0.1;

    // A quadratic penalty favours this exponent. It fades with the number of rows of the rarest label.
    private static final double DEFAULT_EXPONENT = 0.75;
    private static final double PENALTY = 0.2;

    /** Selects thresholds, if the options ask for them. The labels are in the order of the probabilities. */
    public static ThresholdChoice of(List<List<Prediction>> folds, List<String> labels, LabelOptions options) {
        if (!options.choosesThresholds() || folds.size() < 2) {
            return new ThresholdChoice(
                    LabelThresholds.NONE, folds.stream().flatMap(List::stream).toList(), Optional.empty());
        }
        Search search = new Search(folds, labels);
        List<Prediction> predictions = new ArrayList<>();
        for (int fold = 0; fold < folds.size(); fold++) {
            LabelThresholds ofOthers = search.candidates.get(search.bestStep(fold));
            for (Prediction row : folds.get(fold)) {
                // Text that a news model cannot read is always marked for review, and has no threshold.
                boolean isUnreadable =
                        row.mildestAllowed() == Decision.REVIEW && row.harshestAllowed() == Decision.REVIEW;
                predictions.add(
                        isUnreadable
                                ? row
                                : Predictions.withOutput(
                                        row, labels.get(ofOthers.select(probabilities(row))), row.probabilities()));
            }
        }
        int best = search.bestStep(-1);
        String method = "chosen for macro F1: label frequencies to the power of " + exponent(best);
        return new ThresholdChoice(search.candidates.get(best), predictions, Optional.of(method));
    }

    /** Stores the thresholds in a model, and their method in its manifest. */
    public Model applyTo(Model model) {
        SortedMap<String, String> manifest = new TreeMap<>(model.manifest());
        method.ifPresent(text -> manifest.put(LabelOptions.THRESHOLDS, text));
        return model.withLabelThresholds(thresholds.values()).withManifest(manifest);
    }

    private static double exponent(int step) {
        return (double) step / STEPS;
    }

    private static double[] probabilities(Prediction row) {
        return row.probabilities().stream().mapToDouble(Double::doubleValue).toArray();
    }

    /** Counts the predictions of every exponent once, so that any fold can be left out cheaply. */
    private static final class Search {

        private final List<LabelThresholds> candidates = new ArrayList<>();
        private final long[] frequencies;

        // Both are indexed by step, label and fold. F1 is twice the first divided by the second.
        private final int[][][] correct;
        private final int[][][] actualOrPredicted;

        Search(List<List<Prediction>> folds, List<String> labels) {
            frequencies = new long[labels.size()];
            folds.stream()
                    .flatMap(List::stream)
                    .forEach(row -> frequencies[labels.indexOf(row.example().label())]++);
            for (int step = 0; step <= STEPS; step++) {
                candidates.add(thresholds(exponent(step)));
            }
            correct = new int[STEPS + 1][labels.size()][folds.size()];
            actualOrPredicted = new int[STEPS + 1][labels.size()][folds.size()];
            for (int fold = 0; fold < folds.size(); fold++) {
                for (Prediction row : folds.get(fold)) {
                    count(fold, labels.indexOf(row.example().label()), probabilities(row));
                }
            }
        }

        private LabelThresholds thresholds(double exponent) {
            double[] powers = Arrays.stream(frequencies)
                    .mapToDouble(rows -> StrictMath.pow((double) rows, exponent))
                    .toArray();
            if (Arrays.stream(powers).distinct().count() == 1) {
                return LabelThresholds.NONE;
            }
            double sum = Arrays.stream(powers).reduce(0, Double::sum);
            return new LabelThresholds(
                    Arrays.stream(powers).mapToObj(power -> power / sum).toList());
        }

        private void count(int fold, int actual, double[] probabilities) {
            for (int step = 0; step <= STEPS; step++) {
                int predicted = candidates.get(step).select(probabilities);
                correct[step][actual][fold] += predicted == actual ? 1 : 0;
                actualOrPredicted[step][actual][fold]++;
                actualOrPredicted[step][predicted][fold]++;
            }
        }

        /** Returns the best step on all folds but one, or on all of them for -1. */
        int bestStep(int leftOut) {
            double[] scores = IntStream.rangeClosed(0, STEPS)
                    .mapToDouble(step -> macroF1(step, leftOut))
                    .toArray();
            double penalty = PENALTY
                    / Math.sqrt((double) Arrays.stream(frequencies).min().orElseThrow());
            int best = 0;
            double highest = Double.NEGATIVE_INFINITY;
            for (int step = 0; step <= STEPS; step++) {
                double distance = exponent(step) - DEFAULT_EXPONENT;
                double score = smoothed(scores, step) - penalty * distance * distance;
                if (score > highest) {
                    best = step;
                    highest = score;
                }
            }
            return best;
        }

        private double macroF1(int step, int leftOut) {
            double sum = 0;
            for (int label = 0; label < frequencies.length; label++) {
                sum += 2.0
                        * total(correct[step][label], leftOut)
                        / Math.max(1, total(actualOrPredicted[step][label], leftOut));
            }
            return sum / frequencies.length;
        }

        private static int total(int[] byFold, int leftOut) {
            return Arrays.stream(byFold).sum() - (leftOut < 0 ? 0 : byFold[leftOut]);
        }

        private static double smoothed(double[] scores, int step) {
            double sum = 0;
            double weights = 0;
            for (int other = 0; other < scores.length; other++) {
                double distance = exponent(other - step) / BANDWIDTH;
                double weight = StrictMath.exp(-distance * distance / 2);
                sum += weight * scores[other];
                weights += weight;
            }
            return sum / weights;
        }
    }
}
