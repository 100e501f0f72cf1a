package org.parasift.train.internal.calibration;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.internal.math.weights.FixedThresholds;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.io.internal.labels.UserThresholds;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.eval.Predictions;
import org.parasift.train.internal.metrics.FloatList;
import org.parasift.train.internal.metrics.LabelIndex;
import org.parasift.train.internal.tuning.LabelOptions;

/**
 * Selects label thresholds for macro F1 on held-out folds.
 *
 * <p>A label's threshold is proportional to a power of its frequency. The exponent 0 selects the most probable label, and 1
 * treats all labels as equally frequent. Only this exponent is fitted, because a rare label has too few rows for a
 * threshold of its own.
 *
 * <p>A penalty favours the exponent 0.75 while the rarest label has few rows. An exponent is never selected if it scores
 * below the most probable label, and labels of similar frequency get no thresholds.
 *
 * @param thresholds the selected ones, and those of the user
 * @param predictions the held-out predictions, each fold labelled with the user's thresholds, and an exponent that was selected on
 *     the others
 */
public record ThresholdChoice(
        LabelThresholds thresholds, UserThresholds ofUser, List<Prediction> predictions, Optional<String> method) {

    /** The exponents are 0, 1 and the multiples of 1 / STEPS between them. */
    private static final int STEPS = 20;

    /** The bandwidth of the Gaussian kernel that averages the scores of neighbouring exponents. */
    private static final double BANDWIDTH = 0.1;

    // A quadratic penalty favours this exponent. It fades with the number of rows of the rarest label.
    private static final double DEFAULT_EXPONENT = 0.75;
    private static final double PENALTY = 0.2;

    /** A label is rare if another has more than this many times its rows. */
    private static final double RARE = 1.5;

    /** Selects thresholds, if the options ask for them. The labels are in the order of the probabilities. */
    public static ThresholdChoice of(List<List<Prediction>> folds, List<String> labels, LabelOptions options) {
        UserThresholds ofUser = options.thresholds();
        FixedThresholds fixed = ofUser.indexedBy(labels);
        if (!options.choosesThresholds() || folds.size() < 2) {
            LabelThresholds rule = new LabelThresholds(List.of(), fixed);
            List<Prediction> rows = folds.stream().flatMap(List::stream).toList();
            return new ThresholdChoice(
                    rule, ofUser, fixed.isEmpty() ? rows : labelled(rows, rule, labels), Optional.empty());
        }
        Search search = new Search(folds, labels);
        List<Prediction> predictions = new ArrayList<>();
        for (int fold = 0; fold < folds.size(); fold++) {
            predictions.addAll(labelled(folds.get(fold), search.thresholds(search.bestStep(fold), fixed), labels));
        }
        int best = search.bestStep(-1);
        String method = "chosen for macro F1: label frequencies to the power of " + exponent(best);
        return new ThresholdChoice(search.thresholds(best, fixed), ofUser, predictions, Optional.of(method));
    }

    /** Stores the thresholds in a model, and their method in its manifest. */
    public Model applyTo(Model model) {
        SortedMap<String, String> manifest = new TreeMap<>(model.manifest());
        method.ifPresent(text -> manifest.put(LabelOptions.THRESHOLDS, text));
        return ofUser.applyTo(model.withLabelThresholds(thresholds.values()).withManifest(manifest));
    }

    private static double exponent(int step) {
        return (double) step / STEPS;
    }

    private static List<Prediction> labelled(List<Prediction> rows, LabelThresholds rule, List<String> labels) {
        double[] probabilities = new double[labels.size()];
        List<Prediction> labelled = new ArrayList<>(rows.size());
        for (Prediction row : rows) {
            FloatList.copy(row.probabilities(), probabilities);
            labelled.add(withLabel(row, labels.get(rule.select(probabilities))));
        }
        return labelled;
    }

    private static Prediction withLabel(Prediction row, String label) {
        // Text that a news model cannot read is always marked for review, and has no threshold.
        boolean isUnreadable = row.mildestAllowed() == Decision.REVIEW && row.harshestAllowed() == Decision.REVIEW;
        return isUnreadable || label.equals(row.label())
                ? row
                : Predictions.withOutput(row, label, row.probabilities());
    }

    /** Counts the predictions of every exponent once, so that any fold can be left out cheaply. */
    private static final class Search {

        private final List<LabelThresholds> candidates = new ArrayList<>();
        private final long[] frequencies;
        private final List<ExponentCounts> counts;

        Search(List<List<Prediction>> folds, List<String> labels) {
            frequencies = new long[labels.size()];
            LabelIndex index = new LabelIndex(labels);
            for (List<Prediction> fold : folds) {
                for (Prediction row : fold) {
                    frequencies[index.of(row.example().label())]++;
                }
            }
            for (int step = 0; step <= STEPS; step++) {
                candidates.add(ofExponent(exponent(step)));
            }
            counts = folds.parallelStream()
                    .map(fold -> new ExponentCounts(fold, labels, candidates))
                    .toList();
        }

        LabelThresholds thresholds(int step, FixedThresholds fixed) {
            return new LabelThresholds(candidates.get(step).values(), fixed);
        }

        private LabelThresholds ofExponent(double exponent) {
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

        /** Returns the best step on all folds but one, or on all of them for -1. */
        int bestStep(int leftOut) {
            LongSummaryStatistics rows = Arrays.stream(frequencies).summaryStatistics();
            if (rows.getMax() <= RARE * rows.getMin()) {
                return 0;
            }
            double[] scores = IntStream.rangeClosed(0, STEPS)
                    .mapToDouble(step -> macroF1(step, leftOut))
                    .toArray();
            double penalty = PENALTY / Math.sqrt((double) rows.getMin());
            int best = 0;
            double highest = Double.NEGATIVE_INFINITY;
            for (int step = 0; step <= STEPS; step++) {
                double distance = exponent(step) - DEFAULT_EXPONENT;
                double score = smoothed(scores, step) - penalty * distance * distance;
                if (score > highest && scores[step] >= scores[0]) {
                    best = step;
                    highest = score;
                }
            }
            return best;
        }

        private double macroF1(int step, int leftOut) {
            double sum = 0;
            for (int label = 0; label < frequencies.length; label++) {
                int correct = 0;
                int actualOrPredicted = 0;
                for (int fold = 0; fold < counts.size(); fold++) {
                    if (fold != leftOut) {
                        correct += counts.get(fold).correct[step][label];
                        actualOrPredicted += counts.get(fold).actualOrPredicted[step][label];
                    }
                }
                sum += 2.0 * correct / Math.max(1, actualOrPredicted);
            }
            return sum / frequencies.length;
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
