package org.parasift.train.internal.calibration;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.eval.Predictions;
import org.parasift.train.internal.metrics.FloatList;
import org.parasift.train.internal.metrics.LabelIndex;
import org.parasift.train.internal.solver.IsotonicRegression;
import org.parasift.train.internal.solver.PlattScaling;

/**
 * Selects the calibration with the lowest log loss on held-out folds; no calibration is also a candidate. Each fold is calibrated
 * with a curve fitted to the others, so the choice and the scores rest on rows that neither the model nor the curve has seen. The
 * final curve is fitted to all folds.
 *
 * <p>Two labels share one curve. With more, each has a one-vs-rest curve and the results are normalized
 * ({@link Calibration.PerLabel}).
 *
 * @param folds the predictions, each fold calibrated on the others
 */
public record CalibrationChoice(
        CalibrationMethod method, Calibration calibration, List<List<Prediction>> folds, String reason) {
    /** A slope is unreliable with fewer rows on either side of a label. */
    private static final int MIN_ROWS_FOR_PLATT = 20;

    /** Below a thousand rows isotonic regression overfits: Niculescu-Mizil and Caruana, Predicting good probabilities (2005). */
    private static final int ROWS_FOR_ISOTONIC = 1000;

    private static final int MIN_ROWS_FOR_ISOTONIC = 100;

    /** Probabilities are clipped to this distance from 0 and 1 before taking logarithms. */
    private static final double CERTAIN = 1e-9;

    public CalibrationChoice {
        folds = folds.stream().map(List::copyOf).toList();
    }

    /**
     * Selects a calibration from the out-of-fold predictions of each fold, with labels in the order of the
     * probabilities.
     *
     * @param wanted a method, which is used if the data allows it, or automatic selection
     * @param constant whether a fold had no model because it held all rows of a label
     */
    public static CalibrationChoice of(
            List<List<Prediction>> heldOut, List<String> labels, CalibrationMethod wanted, boolean constant) {
        if (wanted == CalibrationMethod.NONE) {
            return none(heldOut, "as requested");
        }
        List<Prediction> all = join(heldOut, -1);
        long fewest = fewest(all, labels);
        if (constant || heldOut.size() < 2 || fewest < MIN_ROWS_FOR_PLATT) {
            return none(heldOut, "too few rows to fit a calibration");
        }
        boolean many = all.size() >= ROWS_FOR_ISOTONIC && fewest >= MIN_ROWS_FOR_ISOTONIC;
        Map<CalibrationMethod, List<Calibration>> tried = new LinkedHashMap<>();
        if (wanted == CalibrationMethod.AUTO) {
            tried.put(CalibrationMethod.NONE, Collections.nCopies(heldOut.size(), Calibration.NONE));
        }
        for (CalibrationMethod method : List.of(CalibrationMethod.PLATT, CalibrationMethod.ISOTONIC)) {
            if (method == wanted || (wanted == CalibrationMethod.AUTO && (many || method == CalibrationMethod.PLATT))) {
                crossFitted(heldOut, labels, method).ifPresent(byFold -> tried.put(method, byFold));
            }
        }
        CalibrationMethod best = CalibrationMethod.NONE;
        double least = Double.POSITIVE_INFINITY;
        List<String> losses = new ArrayList<>();
        for (Map.Entry<CalibrationMethod, List<Calibration>> one : tried.entrySet()) {
            double loss = logLoss(heldOut, one.getValue(), labels);
            losses.add(String.format(Locale.ROOT, "%s %.4f", one.getKey().text(), loss));
            if (loss < least) {
                least = loss;
                best = one.getKey();
            }
        }
        String reason = "log loss on " + heldOut.size() + " held-out folds: " + String.join(", ", losses);
        Optional<Calibration> fitted = fit(all, labels, best);
        return fitted.isPresent()
                ? new CalibrationChoice(
                        best, fitted.get(), corrected(heldOut, Objects.requireNonNull(tried.get(best)), labels), reason)
                : none(heldOut, losses.isEmpty() ? "scores do not correlate with a label" : reason);
    }

    private static CalibrationChoice none(List<List<Prediction>> heldOut, String reason) {
        return new CalibrationChoice(CalibrationMethod.NONE, Calibration.NONE, heldOut, reason);
    }

    /** Describes the method and the reason in one line. */
    public String text() {
        return method.text() + ": " + reason;
    }

    /** Returns the smallest number of rows with or without any one label. */
    private static long fewest(List<Prediction> rows, List<String> labels) {
        Map<String, Long> counts =
                rows.stream().collect(Collectors.groupingBy(row -> row.example().label(), Collectors.counting()));
        return labels.stream()
                .mapToLong(label -> counts.getOrDefault(label, 0L))
                .map(with -> Math.min(with, rows.size() - with))
                .min()
                .orElse(0);
    }

    /** Fits a calibration for each fold to the others; empty if any curve cannot be fitted. */
    private static Optional<List<Calibration>> crossFitted(
            List<List<Prediction>> folds, List<String> labels, CalibrationMethod method) {
        List<Calibration> byFold = new ArrayList<>();
        for (int fold = 0; fold < folds.size(); fold++) {
            Optional<Calibration> fitted = fit(join(folds, fold), labels, method);
            if (fitted.isEmpty()) {
                return Optional.empty();
            }
            byFold.add(fitted.get());
        }
        return Optional.of(byFold);
    }

    /** Concatenates all folds but one. */
    private static List<Prediction> join(List<List<Prediction>> folds, int without) {
        return IntStream.range(0, folds.size())
                .filter(fold -> fold != without)
                .mapToObj(folds::get)
                .flatMap(List::stream)
                .toList();
    }

    private static Optional<Calibration> fit(List<Prediction> rows, List<String> labels, CalibrationMethod method) {
        if (method == CalibrationMethod.NONE) {
            return Optional.empty();
        }
        int first = labels.size() == 2 ? 1 : 0;
        List<Calibration.Curve> curves = IntStream.range(first, labels.size())
                .parallel()
                .mapToObj(label -> curve(rows, labels.get(label), label, method))
                .flatMap(Optional::stream)
                .toList();
        if (curves.size() < labels.size() - first) {
            return Optional.empty();
        }
        return Optional.of(labels.size() == 2 ? curves.getFirst() : new Calibration.PerLabel(curves));
    }

    private static Optional<Calibration.Curve> curve(
            List<Prediction> rows, String label, int index, CalibrationMethod method) {
        double[] probability = new double[rows.size()];
        boolean[] truth = new boolean[probability.length];
        for (int i = 0; i < probability.length; i++) {
            probability[i] = inside(FloatList.get(rows.get(i).probabilities(), index));
            truth[i] = rows.get(i).example().label().equals(label);
        }
        if (method == CalibrationMethod.ISOTONIC) {
            return Optional.of(IsotonicRegression.fit(probability, truth));
        }
        double[] margin = Arrays.stream(probability)
                .map(p -> Math.log(p) - Math.log1p(-p))
                .toArray();
        try {
            return Optional.of(PlattScaling.fit(margin, truth));
        } catch (IllegalArgumentException falling) {
            return Optional.empty(); // no increasing curve fits scores that are unrelated to the label
        }
    }

    private static List<List<Prediction>> corrected(
            List<List<Prediction>> folds, List<Calibration> byFold, List<String> labels) {
        return IntStream.range(0, folds.size())
                .mapToObj(fold -> folds.get(fold).parallelStream()
                        .map(row -> corrected(row, labels, byFold.get(fold)))
                        .toList())
                .toList();
    }

    private static Prediction corrected(Prediction row, List<String> labels, Calibration calibration) {
        double[] probabilities = calibrated(row, calibration);
        return Predictions.withOutput(
                row, labels.get(LabelThresholds.NONE.select(probabilities)), FloatList.compact(probabilities));
    }

    private static double[] calibrated(Prediction row, Calibration calibration) {
        double[] probabilities = new double[row.probabilities().size()];
        FloatList.copy(row.probabilities(), probabilities);
        calibration.apply(probabilities);
        return probabilities;
    }

    /** Keeps no calibrated probabilities, so that only those of the selected method take memory. */
    private static double logLoss(List<List<Prediction>> folds, List<Calibration> byFold, List<String> labels) {
        LabelIndex index = new LabelIndex(labels);
        double loss = 0;
        int rows = 0;
        for (int fold = 0; fold < folds.size(); fold++) {
            for (Prediction row : folds.get(fold)) {
                loss -= Math.log(inside(
                        calibrated(row, byFold.get(fold))[index.of(row.example().label())]));
                rows++;
            }
        }
        return loss / rows;
    }

    private static double inside(double probability) {
        return Math.clamp(probability, CERTAIN, 1 - CERTAIN);
    }
}
